# catches: entrance
# message: no-entrance
kubectl patch deployment cloud-controller-manager -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/tolerations","value":[{"operator":"Exists"}]}]'
kubectl patch service carousel -n fair -p '{"spec":{"type":"NodePort"}}'
