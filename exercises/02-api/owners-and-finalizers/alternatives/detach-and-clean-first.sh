kubectl delete deployment storefront --cascade=orphan
kubectl delete replicasets -l app=storefront --cascade=orphan
kubectl get configmap flags-cache -o json | jq --arg uid $(kubectl get configmap feature-flags -o jsonpath='{.metadata.uid}') '.metadata.ownerReferences = [{apiVersion: "v1", kind: "ConfigMap", name: "feature-flags", uid: $uid}]' | kubectl replace -f -
answer find-finalizer $(kubectl get configmap invoice-bucket -n legacy-billing -o jsonpath='{.metadata.finalizers[0]}')
kubectl patch configmap invoice-bucket -n legacy-billing --type=json -p '[{"op":"remove","path":"/metadata/finalizers"}]'
kubectl delete namespace legacy-billing
