kubectl patch service shop --type=json -p '[{"op":"replace","path":"/spec/selector","value":{"app":"shop"}}]'
kubectl delete service cart
kubectl expose deployment cart --port=80
kubectl create service clusterip till --tcp=8080:80
kubectl set selector service till app=cart
sleep 5
answer its-name till.default.svc.cluster.local.
