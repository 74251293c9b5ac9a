kubectl get crd | grep db.example.com | cut -d ' ' -f 1 > crds.txt
kubectl explain backuppolicies.spec.retention --api-version=db.example.com/v1 > retention.txt
echo '{"apiVersion":"db.example.com/v1","kind":"BackupPolicy","metadata":{"name":"orders-db"},"spec":{"tier":"cold","retention":[2,6]}}' | kubectl apply -f -
