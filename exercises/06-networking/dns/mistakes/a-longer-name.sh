# catches: crier
# message: no-price
sed -i 's|http://baker |http://baker.village.svc.cluster.local |' scene/post.yaml
kubectl apply -f scene/post.yaml
sleep 15
