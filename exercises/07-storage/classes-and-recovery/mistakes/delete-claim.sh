# catches: storm
# message: destroyed
kubectl apply -f add-ons/disk-driver.yaml
kubectl wait --for=condition=Ready pod/keeper-0 --timeout=3m
kubectl delete pvc log-keeper-0 --wait=false
kubectl delete pod keeper-0 --now
