apiVersion: v1
kind: Namespace
metadata: { name: booking }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: reservations, namespace: booking }
spec:
  selector: { matchLabels: { app: reservations } }
  template:
    metadata: { labels: { app: reservations } }
    spec:
      containers: [{ name: api, image: "hashicorp/http-echo:1.0", args: ["-text=reservations API"] }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: cache, namespace: booking }
spec:
  replicas: 2
  serviceName: cache-nodes
  selector: { matchLabels: { app: cache } }
  template:
    metadata: { labels: { app: cache } }
    spec:
      containers: [{ name: cache, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Pod
metadata: { name: client }
spec:
  containers: [{ name: shell, image: "busybox:1.36", command: [sleep, infinity] }]
