apiVersion: apps/v1
kind: Deployment
metadata: { name: kiosk }
spec:
  replicas: 8
  strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 50% } }
  selector: { matchLabels: { app: kiosk, paper: morning } }
  template:
    metadata: { labels: { app: kiosk, paper: morning } }
    spec:
      terminationGracePeriodSeconds: 2
      containers:
      - { name: paper, image: "hashicorp/http-echo:1.0", args: [-text=the morning paper] }
---
apiVersion: v1
kind: Service
metadata: { name: kiosk }
spec:
  selector: { app: kiosk }
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: v1
kind: ResourceQuota
metadata: { name: square }
spec:
  hard: { pods: "10" }
---
apiVersion: v1
kind: Pod
metadata: { name: reader }
spec:
  terminationGracePeriodSeconds: 0
  containers:
  - { name: reader, image: curlimages/curl, command: [sleep, infinity] }
