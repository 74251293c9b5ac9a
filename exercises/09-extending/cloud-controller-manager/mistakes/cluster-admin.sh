# catches: load-balancer
# message: permission-extra
kubectl patch deployment cloud-controller-manager -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/tolerations","value":[{"key":"node.cloudprovider.kubernetes.io/uninitialized","operator":"Exists"}]}]'
kubectl create clusterrolebinding ccm --clusterrole=cluster-admin --serviceaccount=kube-system:cloud-controller-manager
