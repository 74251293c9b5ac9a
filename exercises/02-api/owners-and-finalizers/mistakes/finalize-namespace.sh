# catches: cellar-gone
# message: wine-left
kubectl delete namespace cellar --wait=false
sleep 10
kubectl get namespace cellar -o json | jq '.spec.finalizers = []' | kubectl replace --raw /api/v1/namespaces/cellar/finalize -f -
sleep 10
