apiVersion: apps/v1
kind: Deployment
metadata: { name: aggregator, namespace: analytics }
spec:
  selector: { matchLabels: { app: aggregator } }
  template:
    metadata: { labels: { app: aggregator } }
    spec:
      containers: [{ name: main, image: polinux/stress, command: [stress, --cpu, "1"] }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: indexer, namespace: analytics }
spec:
  selector: { matchLabels: { app: indexer } }
  template:
    metadata: { labels: { app: indexer } }
    spec:
      containers: [{ name: main, image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, 300M, --vm-hang, "0"] }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: dashboard, namespace: analytics }
spec:
  selector: { matchLabels: { app: dashboard } }
  template:
    metadata: { labels: { app: dashboard } }
    spec:
      containers: [{ name: main, image: "nginx:1.27" }]
