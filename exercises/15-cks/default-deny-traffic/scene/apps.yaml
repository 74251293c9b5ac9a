apiVersion: v1
kind: Service
metadata: { name: inventory, namespace: orders }
spec: { selector: { app: inventory }, ports: [{ port: 80 }] }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ port: 80 }] }
---
apiVersion: v1
kind: Pod
metadata: { name: inventory, namespace: orders, labels: { app: inventory } }
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - { name: main, image: "busybox:1.36", command: [httpd, -f, -p, "80"] }
---
apiVersion: v1
kind: Pod
metadata: { name: api, namespace: orders, labels: { app: api } }
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - { name: main, image: "busybox:1.36", command: [sleep, 1d] }
---
apiVersion: v1
kind: Pod
metadata: { name: reports, namespace: orders, labels: { app: reports } }
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - { name: main, image: "busybox:1.36", command: [sleep, 1d] }
---
apiVersion: v1
kind: Pod
metadata: { name: web, namespace: default, labels: { app: web } }
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - { name: main, image: "busybox:1.36", command: [httpd, -f, -p, "80"] }
---
apiVersion: v1
kind: Pod
metadata: { name: toolbox, namespace: default, labels: { app: toolbox } }
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - { name: main, image: "busybox:1.36", command: [sleep, 1d] }
