kubectl patch deployment cloud-controller-manager -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/tolerations","value":[{"key":"node.cloudprovider.kubernetes.io/uninitialized","operator":"Exists"}]}]'
kubectl patch clusterrole system:cloud-controller-manager --type=json -p '[{"op":"add","path":"/rules/-","value":{"apiGroups":[""],"resources":["services/status"],"verbs":["patch"]}}]'
kubectl rollout status deployment cloud-controller-manager -n kube-system
cloud delete node-3
