apiVersion: v1
kind: Namespace
metadata: { name: orders }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: order-worker, namespace: orders }
spec:
  replicas: 2
  selector: { matchLabels: { app: order-worker } }
  template:
    metadata: { labels: { app: order-worker } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: worker
        image: busybox:1.36
        env: [{ name: DB_HOST, value: orders-db }]
        command:
        - sh
        - -c
        - |
          echo "INFO starting"
          if [ $DB_HOST = orders-db ]; then echo "INFO connected to the database"; sleep 10d; fi
          echo "WARN retrying the connection to $DB_HOST"
          echo "ERROR database $DB_HOST refused the connection"
          exit 1
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: frontend, namespace: orders }
spec:
  selector: { matchLabels: { app: frontend } }
  template:
    metadata: { labels: { app: frontend } }
    spec:
      containers: [{ name: nginx, image: "nginx:1.27" }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: reports, namespace: orders }
spec:
  selector: { matchLabels: { app: reports } }
  template:
    metadata: { labels: { app: reports } }
    spec:
      containers: [{ name: reports, image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, 300M, --vm-hang, "0"] }]
