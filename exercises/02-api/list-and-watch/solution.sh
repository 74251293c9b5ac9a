kubectl get --raw "/api/v1/namespaces/default/configmaps?watch=true&timeoutSeconds=1&resourceVersion=$(kubectl get configmap tree -o jsonpath='{.metadata.resourceVersion}')"
answer most 5
answer next 4711
answer gone relist
kubectl patch configmap nest -p '{"data":{"twigs":"soft"}}'
