kubectl delete deployment lamps --cascade=orphan
kubectl delete replicasets -l app=lamps --cascade=orphan
kubectl get configmap receipt -o json | jq --arg uid $(kubectl get configmap sofa -o jsonpath='{.metadata.uid}') '.metadata.ownerReferences = [{apiVersion: "v1", kind: "ConfigMap", name: "sofa", uid: $uid}]' | kubectl replace -f -
answer who-holds $(kubectl get configmap wine -n cellar -o jsonpath='{.metadata.finalizers[0]}')
kubectl patch configmap wine -n cellar --type=json -p '[{"op":"remove","path":"/metadata/finalizers"}]'
kubectl delete namespace cellar
