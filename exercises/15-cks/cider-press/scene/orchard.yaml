apiVersion: v1
kind: Service
metadata: { name: cellar, namespace: orchard }
spec: { selector: { app: cellar }, ports: [{ port: 80 }] }
---
apiVersion: v1
kind: Service
metadata: { name: gate }
spec: { selector: { app: gate }, ports: [{ port: 80 }] }
---
apiVersion: v1
kind: Pod
metadata: { name: cellar, namespace: orchard, labels: { app: cellar } }
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - { name: main, image: "busybox:1.36", command: [httpd, -f, -p, "80"] }
---
apiVersion: v1
kind: Pod
metadata: { name: press, namespace: orchard, labels: { app: press } }
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - { name: main, image: "busybox:1.36", command: [sleep, 1d] }
---
apiVersion: v1
kind: Pod
metadata: { name: ladder, namespace: orchard, labels: { app: ladder } }
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - { name: main, image: "busybox:1.36", command: [sleep, 1d] }
---
apiVersion: v1
kind: Pod
metadata: { name: gate, namespace: default, labels: { app: gate } }
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - { name: main, image: "busybox:1.36", command: [httpd, -f, -p, "80"] }
---
apiVersion: v1
kind: Pod
metadata: { name: wasp, namespace: default, labels: { app: wasp } }
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - { name: main, image: "busybox:1.36", command: [sleep, 1d] }
