# catches: cross-namespace
# message: host-aliases
CATALOG_IP=$(kubectl get service catalog -n shop -o jsonpath='{.spec.clusterIP}')
kubectl patch deployment invoicer -n billing -p "{\"spec\":{\"template\":{\"spec\":{\"hostAliases\":[{\"ip\":\"$CATALOG_IP\",\"hostnames\":[\"catalog\"]}]}}}}"
