# catches: same-players
# message: another-one
kubectl create serviceaccount flutist
kubectl rollout restart deployment flute
kubectl delete deployment horn
kubectl create deployment horn --image=nginx:1.27
kubectl patch configmap score -p '{"data":{"key":"D major"}}'
kubectl expose deployment conductor --port=80
kubectl set env deployment viola -c tuner PITCH=440
kubectl patch deployment cello --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe/httpGet/path","value":"/"}]'
