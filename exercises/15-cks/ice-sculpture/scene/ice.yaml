apiVersion: apps/v1
kind: Deployment
metadata: { name: swan }
spec:
  replicas: 1
  selector: { matchLabels: { app: swan } }
  template:
    metadata: { labels: { app: swan } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: "busybox:1.36"
        command: [sh, -c, "mkdir -p /notes; while true; do echo still cold >> /notes/today || exit 1; sleep 5; done"]
