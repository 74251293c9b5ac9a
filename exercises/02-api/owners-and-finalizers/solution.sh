kubectl delete deployment lamps --cascade=orphan
kubectl patch configmap receipt -p "{\"metadata\":{\"ownerReferences\":[{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"sofa\",\"uid\":\"$(kubectl get configmap sofa -o jsonpath='{.metadata.uid}')\"}]}}"
kubectl delete namespace cellar --wait=false
sleep 5
answer who-holds cellar.example/empty-the-bottles
kubectl patch configmap wine -n cellar --type=merge -p '{"metadata":{"finalizers":null}}'
