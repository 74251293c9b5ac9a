apiVersion: v1
kind: Pod
metadata:
  name: house-1
spec:
  nodeSelector: { kubernetes.io/hostname: node-1 }
  containers:
  - { name: family, image: "nginx:1.27" }
---
apiVersion: v1
kind: Pod
metadata:
  name: house-2
spec:
  nodeSelector: { kubernetes.io/hostname: node-2 }
  containers:
  - { name: family, image: "nginx:1.27" }
---
apiVersion: v1
kind: Pod
metadata:
  name: house-3
spec:
  nodeSelector: { kubernetes.io/hostname: node-3 }
  containers:
  - name: family
    image: nginx:1.27
    volumeMounts:
    - { name: water, mountPath: /water }
  volumes:
  - name: water
    persistentVolumeClaim: { claimName: well }
