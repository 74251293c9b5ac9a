# catches: in-place
# message: recreated
kubectl create serviceaccount orders-api
kubectl rollout restart deployment orders
kubectl delete deployment search
kubectl create deployment search --image=nginx:1.27
kubectl patch configmap pricing-config -p '{"data":{"currency":"EUR"}}'
kubectl expose deployment inventory --port=80
kubectl set env deployment reports -c exporter BUFFER_MB=128
kubectl patch deployment web --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe/httpGet/path","value":"/"}]'
