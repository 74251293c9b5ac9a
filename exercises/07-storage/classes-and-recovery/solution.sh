kubectl apply -f add-ons/disk-driver.yaml
kubectl wait --for=condition=Ready pod/ledger-0 --timeout=3m
kubectl annotate storageclass disk storageclass.kubernetes.io/is-default-class=true
kubectl patch pvc data-ledger-0 -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'
sleep 20
poweroff node-2
kubectl wait --for=condition=Ready=Unknown node/node-2 --timeout=3m
kubectl taint node node-2 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
sleep 90
kubectl exec ledger-0 -- cat /data/journal
