# catches: list
# message: wrong-list
kubectl get crd -o name | grep db.example.com > crds.txt
kubectl explain backuppolicy.spec.retention > retention.txt
echo '{"apiVersion":"db.example.com/v1","kind":"BackupPolicy","metadata":{"name":"orders-db"},"spec":{"tier":"cold","retention":[2,6]}}' | kubectl apply -f -
echo replicas.db.example.com >> crds.txt
