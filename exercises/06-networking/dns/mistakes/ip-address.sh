# catches: cross-namespace
# message: not-service-name
kubectl set env deployment/invoicer -n billing CATALOG_HOST=$(kubectl get service catalog -n shop -o jsonpath='{.spec.clusterIP}')
