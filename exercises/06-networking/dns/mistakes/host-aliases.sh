# catches: cross-namespace
# message: host-aliases
BAKER=$(kubectl get service catalog -n shop -o jsonpath='{.spec.clusterIP}')
kubectl patch deployment invoicer -n billing -p "{\"spec\":{\"template\":{\"spec\":{\"hostAliases\":[{\"ip\":\"$BAKER\",\"hostnames\":[\"catalog\"]}]}}}}"
