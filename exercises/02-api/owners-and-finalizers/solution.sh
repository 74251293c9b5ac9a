kubectl delete deployment storefront --cascade=orphan
kubectl patch configmap flags-cache -p "{\"metadata\":{\"ownerReferences\":[{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"feature-flags\",\"uid\":\"$(kubectl get configmap feature-flags -o jsonpath='{.metadata.uid}')\"}]}}"
kubectl delete namespace legacy-billing --wait=false
sleep 5
answer find-finalizer storage.example.com/delete-bucket
kubectl patch configmap invoice-bucket -n legacy-billing --type=merge -p '{"metadata":{"finalizers":null}}'
