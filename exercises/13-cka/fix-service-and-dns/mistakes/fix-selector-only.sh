# catches: endpoints
# message: no-backend
kubectl set selector service catalog -n retail app=catalog
kubectl rollout restart deployment catalog -n retail
