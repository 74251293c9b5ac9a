apiVersion: apps/v1
kind: Deployment
metadata: { name: event-recorder }
spec:
  replicas: 1
  selector: { matchLabels: { app: event-recorder } }
  template:
    metadata: { labels: { app: event-recorder } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: "busybox:1.36"
        command: [sh, -c, "mkdir -p /data; while true; do echo heartbeat >> /data/events.log || exit 1; sleep 5; done"]
