apiVersion: v1
kind: PersistentVolume
metadata:
  name: disk-a
spec:
  capacity:
    storage: 1Gi
  accessModes: [ReadWriteOnce]
  storageClassName: local-disk
  hostPath:
    path: /srv/disk-a
---
apiVersion: v1
kind: PersistentVolume
metadata:
  name: disk-b
spec:
  capacity:
    storage: 1Gi
  accessModes: [ReadWriteOnce]
  storageClassName: local-disk
  hostPath:
    path: /srv/disk-b
---
apiVersion: v1
kind: PersistentVolume
metadata:
  name: disk-c
spec:
  capacity:
    storage: 1Gi
  accessModes: [ReadWriteOnce]
  storageClassName: local-disk
  hostPath:
    path: /srv/disk-c
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: media
spec:
  serviceName: media
  replicas: 2
  selector:
    matchLabels:
      app: media
  template:
    metadata:
      labels:
        app: media
    spec:
      containers:
      - name: web
        image: nginx:1.27
        volumeMounts:
        - name: data
          mountPath: /usr/share/nginx/html
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: local-disk
      resources:
        requests:
          storage: 1Gi
