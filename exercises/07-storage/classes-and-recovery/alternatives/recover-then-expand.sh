kubectl apply -f add-ons/disk-driver.yaml
kubectl wait --for=condition=Ready pod/ledger-0 --timeout=3m
kubectl patch storageclass disk -p '{"metadata":{"annotations":{"storageclass.kubernetes.io/is-default-class":"true"}}}'
poweroff node-2
kubectl taint node node-2 node.kubernetes.io/out-of-service:NoExecute
sleep 180
kubectl get pvc data-ledger-0 -o json | jq '.spec.resources.requests.storage = "2048Mi"' | kubectl replace -f -
