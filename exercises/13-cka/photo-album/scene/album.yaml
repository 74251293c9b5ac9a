apiVersion: v1
kind: Namespace
metadata: { name: family }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: album, namespace: family }
spec:
  storageClassName: family
  accessModes: [ReadOnlyMany]
  resources: { requests: { storage: 1Gi } }
