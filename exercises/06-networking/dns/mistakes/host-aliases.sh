# catches: postman
# message: note-on-the-wall
BAKER=$(kubectl get service baker -n village -o jsonpath='{.spec.clusterIP}')
kubectl patch deployment postman -n town -p "{\"spec\":{\"template\":{\"spec\":{\"hostAliases\":[{\"ip\":\"$BAKER\",\"hostnames\":[\"baker\"]}]}}}}"
