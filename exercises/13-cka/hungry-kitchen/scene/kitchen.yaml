apiVersion: apps/v1
kind: Deployment
metadata: { name: mixer, namespace: kitchen }
spec:
  selector: { matchLabels: { app: mixer } }
  template:
    metadata: { labels: { app: mixer } }
    spec:
      containers: [{ name: main, image: polinux/stress, command: [stress, --cpu, "1"] }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: fridge, namespace: kitchen }
spec:
  selector: { matchLabels: { app: fridge } }
  template:
    metadata: { labels: { app: fridge } }
    spec:
      containers: [{ name: main, image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, 300M, --vm-hang, "0"] }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: oven, namespace: kitchen }
spec:
  selector: { matchLabels: { app: oven } }
  template:
    metadata: { labels: { app: oven } }
    spec:
      containers: [{ name: main, image: "nginx:1.27" }]
