apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  serviceName: db
  replicas: 1
  selector:
    matchLabels: { app: db }
  template:
    metadata:
      labels: { app: db }
    spec:
      containers:
        - name: db
          image: kubefold/tea-shop-db:1.0
          volumeMounts:
            - { name: orders, mountPath: /var/lib/orders }
      volumes:
        - name: orders
          persistentVolumeClaim: { claimName: orders }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: orders
spec:
  storageClassName: manual
  accessModes: [ReadWriteOnce]
  resources:
    requests: { storage: 1Gi }
---
apiVersion: v1
kind: PersistentVolume
metadata:
  name: orders
spec:
  storageClassName: manual
  accessModes: [ReadWriteOnce]
  capacity: { storage: 1Gi }
  hostPath: { path: /srv/data }
