kubectl create serviceaccount flutist
# allow-mutant drop because the ReplicaSet controller retries by itself after its back-off
kubectl rollout restart deployment flute
kubectl patch deployment horn -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
kubectl patch configmap score -p '{"data":{"key":"D major"}}'
kubectl expose deployment conductor --port=80
kubectl set env deployment viola -c tuner PITCH=440
kubectl patch deployment cello --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe/httpGet/path","value":"/"}]'
