apiVersion: v1
kind: Namespace
metadata: { name: circus }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: tickets, namespace: circus }
spec:
  selector: { matchLabels: { app: tickets } }
  template:
    metadata: { labels: { app: tickets } }
    spec:
      containers: [{ name: window, image: "hashicorp/http-echo:1.0", args: ["-text=two tickets, please mind the elephant"] }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: clown, namespace: circus }
spec:
  replicas: 2
  serviceName: clowns
  selector: { matchLabels: { app: clown } }
  template:
    metadata: { labels: { app: clown } }
    spec:
      containers: [{ name: nose, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Pod
metadata: { name: visitor }
spec:
  containers: [{ name: balloon, image: "busybox:1.36", command: [sleep, infinity] }]
