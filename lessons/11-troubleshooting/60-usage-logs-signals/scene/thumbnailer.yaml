apiVersion: apps/v1
kind: Deployment
metadata: { name: thumbnailer }
spec:
  selector: { matchLabels: { app: thumbnailer } }
  template:
    metadata: { labels: { app: thumbnailer } }
    spec:
      containers:
        - name: worker
          image: polinux/stress
          command: [stress, --cpu, "1"]
          resources: { requests: { cpu: 250m, memory: 128Mi }, limits: { cpu: 500m, memory: 256Mi } }
