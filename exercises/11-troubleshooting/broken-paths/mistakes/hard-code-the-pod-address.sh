# catches: search
# message: no-selector
ip=$(kubectl get pods -l app=search -o jsonpath='{.items[0].status.podIP}')
kubectl get endpointslice search-manual -o yaml | sed "s/10.244.1.99/$ip/" | kubectl replace -f -
