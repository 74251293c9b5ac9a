apiVersion: apps/v1
kind: Deployment
metadata: { name: orders }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: orders } }
  template:
    metadata: { labels: { app: orders } }
    spec:
      terminationGracePeriodSeconds: 2
      containers:
      - name: orders
        image: busybox:1.36
        command: [sh, -c, "mkdir -p /logs; while true; do echo $(date +%H:%M:%S) order processed >> /logs/orders.log; sleep 5; done"]
