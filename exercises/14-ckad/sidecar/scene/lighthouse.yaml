apiVersion: apps/v1
kind: Deployment
metadata: { name: keeper }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: keeper } }
  template:
    metadata: { labels: { app: keeper } }
    spec:
      terminationGracePeriodSeconds: 2
      containers:
      - name: keeper
        image: busybox:1.36
        command: [sh, -c, "mkdir -p /logbook; while true; do echo $(date +%H:%M:%S) the lamp is lit >> /logbook/night.txt; sleep 5; done"]
