kubectl apply -f add-ons/metrics-server.yaml
kubectl patch deployment metrics-server -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'
kubectl set resources deployment image-resizer --requests=cpu=50m
kubectl delete hpa image-resizer
kubectl autoscale deployment image-resizer --cpu=50% --min=1 --max=8
kubectl get hpa image-resizer -o json | jq '.spec.behavior.scaleDown.stabilizationWindowSeconds = 120' | kubectl replace -f -
