kubectl create configmap clock --from-literal=ZONE=Europe/Paris
kubectl set env deployment/clock --from=configmap/clock
kubectl patch deployment bell -p '{"spec":{"template":{"spec":{"containers":[{"name":"bell","image":"nginx:1.28"}]}}}}'
sleep 30
answer what-is-missing zone
answer letter-kept No
