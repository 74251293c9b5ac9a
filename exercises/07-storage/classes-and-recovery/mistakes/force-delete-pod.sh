# catches: node-failure
# message: no-taint
kubectl apply -f add-ons/disk-driver.yaml
kubectl wait --for=condition=Ready pod/ledger-0 --timeout=3m
poweroff node-2
kubectl wait --for=condition=Ready=Unknown node/node-2 --timeout=3m
kubectl delete pod ledger-0 --force
