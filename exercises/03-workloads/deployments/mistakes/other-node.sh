# catches: node-lost
# message: other-node-lost
sed -i 's/ReplicaSet/Deployment/; s/replicas: 1/replicas: 4/' scene/web.yaml
kubectl apply -f scene/web.yaml
kubectl rollout status deployment/web
poweroff node-1
sleep 60
