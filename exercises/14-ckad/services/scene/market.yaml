apiVersion: v1
kind: Namespace
metadata: { name: market }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: fish, namespace: market }
spec:
  replicas: 2
  selector: { matchLabels: { stall: fish } }
  template:
    metadata: { labels: { stall: fish, fresh: "yes" } }
    spec:
      terminationGracePeriodSeconds: 0
      containers:
      - name: stall
        image: hashicorp/http-echo:1.0
        args: [-text=fresh fish, -listen=:7070]
        ports: [{ name: counter, containerPort: 7070 }]
---
apiVersion: v1
kind: Service
metadata: { name: fish, namespace: market }
spec:
  selector: { stall: fish, fresh: "true" }
  ports: [{ port: 80, targetPort: 7000 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: flowers, namespace: market }
spec:
  selector: { matchLabels: { stall: flowers } }
  template:
    metadata: { labels: { stall: flowers } }
    spec:
      terminationGracePeriodSeconds: 0
      containers: [{ name: stall, image: "hashicorp/http-echo:1.0", args: [-text=red tulips] }]
---
apiVersion: v1
kind: Pod
metadata: { name: customer }
spec: { containers: [{ name: customer, image: curlimages/curl, command: [sleep, infinity] }] }
