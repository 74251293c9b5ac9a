# catches: giraffes
# message: no-selector
ip=$(kubectl get pods -l app=giraffes -o jsonpath='{.items[0].status.podIP}')
kubectl get endpointslice giraffes-written-down -o yaml | sed "s/10.244.1.99/$ip/" | kubectl replace -f -
