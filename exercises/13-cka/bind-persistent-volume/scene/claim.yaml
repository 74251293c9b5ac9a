apiVersion: v1
kind: Namespace
metadata: { name: cms }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: gallery, namespace: cms }
spec:
  storageClassName: manual
  accessModes: [ReadOnlyMany]
  resources: { requests: { storage: 1Gi } }
