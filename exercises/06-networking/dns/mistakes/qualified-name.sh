# catches: crier
# message: command-changed
sed -i 's|http://baker |http://baker.village.svc.cluster.local |' scene/post.yaml
kubectl apply -f scene/post.yaml
