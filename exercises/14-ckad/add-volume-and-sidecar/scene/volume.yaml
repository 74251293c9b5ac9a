apiVersion: v1
kind: PersistentVolume
metadata: { name: local-disk }
spec:
  capacity: { storage: 500Mi }
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  hostPath: { path: /srv/local-disk }
