# catches: dana
# message: who-is-that
cp .kube/config dana.conf
