apiVersion: apps/v1
kind: Deployment
metadata: { name: storefront }
spec:
  replicas: 8
  strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 50% } }
  selector: { matchLabels: { app: storefront, track: stable } }
  template:
    metadata: { labels: { app: storefront, track: stable } }
    spec:
      terminationGracePeriodSeconds: 2
      containers:
      - { name: web, image: "hashicorp/http-echo:1.0", args: [-text=storefront v1] }
---
apiVersion: v1
kind: Service
metadata: { name: storefront }
spec:
  selector: { app: storefront }
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: v1
kind: ResourceQuota
metadata: { name: pod-limit }
spec:
  hard: { pods: "10" }
---
apiVersion: v1
kind: Pod
metadata: { name: client }
spec:
  terminationGracePeriodSeconds: 0
  containers:
  - { name: client, image: curlimages/curl, command: [sleep, infinity] }
