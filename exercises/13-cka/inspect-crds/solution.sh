kubectl get crd -o name | grep db.example.com > crds.txt
kubectl explain backuppolicy.spec.retention > retention.txt
kubectl apply -f - <<END
apiVersion: db.example.com/v1
kind: BackupPolicy
metadata: { name: orders-db }
spec:
  tier: cold
  retention: [2, 6]
END
