# catches: kubeconfig
# message: wrong-user
cp .kube/config dana.conf
