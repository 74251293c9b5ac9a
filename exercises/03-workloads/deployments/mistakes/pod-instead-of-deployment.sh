# catches: four-replicas
# message: none-there
kubectl run web --image=nginx
kubectl wait --for=condition=Ready pod/web --timeout=120s
