kubectl api-resources --api-group=backup.example --no-headers | awk '{print $NF}' > kinds.txt
kubectl explain backuppolicy.spec --recursive
kubectl apply -f - <<YAML
apiVersion: backup.example/v1
kind: BackupPolicy
metadata: { name: payments }
spec:
  tier: cold
  schedule: { copies: 3, everyHours: 12 }
YAML
kubectl patch backuppolicy orders --type=merge -p '{"spec":{"schedule":{"copies":2}}}'
