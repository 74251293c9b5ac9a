# catches: dana
# message: wrong-user
cp .kube/config dana.conf
