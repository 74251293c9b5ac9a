apiVersion: v1
kind: PersistentVolume
metadata: { name: shelf }
spec:
  capacity: { storage: 500Mi }
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  hostPath: { path: /srv/shelf }
