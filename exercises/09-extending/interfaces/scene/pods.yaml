apiVersion: v1
kind: Pod
metadata:
  name: web-1
spec:
  nodeSelector: { kubernetes.io/hostname: node-1 }
  containers:
  - { name: nginx, image: "nginx:1.27" }
---
apiVersion: v1
kind: Pod
metadata:
  name: web-2
spec:
  nodeSelector: { kubernetes.io/hostname: node-2 }
  containers:
  - { name: nginx, image: "nginx:1.27" }
---
apiVersion: v1
kind: Pod
metadata:
  name: web-3
spec:
  nodeSelector: { kubernetes.io/hostname: node-3 }
  containers:
  - name: nginx
    image: nginx:1.27
    volumeMounts:
    - { name: data, mountPath: /data }
  volumes:
  - name: data
    persistentVolumeClaim: { claimName: web-data }
