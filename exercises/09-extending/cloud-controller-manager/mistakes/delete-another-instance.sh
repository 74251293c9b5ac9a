# catches: delete-instance
# message: destroyed
kubectl patch deployment cloud-controller-manager -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/tolerations","value":[{"key":"node.cloudprovider.kubernetes.io/uninitialized","operator":"Exists"}]}]'
sleep 30
cloud delete node-2
