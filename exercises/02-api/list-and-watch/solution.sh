kubectl get --raw "/api/v1/namespaces/default/configmaps?watch=true&timeoutSeconds=1&resourceVersion=$(kubectl get configmap region-config -o jsonpath='{.metadata.resourceVersion}')"
answer highest-value 5
answer resume-version 4711
answer watch-expired relist
kubectl patch configmap worker-config -p '{"data":{"verbosity":"debug"}}'
