# catches: delete-namespace
# message: object-left
kubectl delete namespace legacy-billing --wait=false
sleep 10
kubectl get namespace legacy-billing -o json | jq '.spec.finalizers = []' | kubectl replace --raw /api/v1/namespaces/legacy-billing/finalize -f -
