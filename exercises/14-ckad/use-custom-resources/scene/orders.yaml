apiVersion: backup.example/v1
kind: BackupPolicy
metadata: { name: orders }
spec:
  tier: standard
  schedule: { copies: 1, everyHours: 5 }
