# catches: node-failure
# message: destroyed
kubectl apply -f add-ons/disk-driver.yaml
kubectl wait --for=condition=Ready pod/ledger-0 --timeout=3m
kubectl delete pvc data-ledger-0 --wait=false
kubectl delete pod ledger-0 --now
