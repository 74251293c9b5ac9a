# catches: dana
# says: who-is-that
cp .kube/config dana.conf
