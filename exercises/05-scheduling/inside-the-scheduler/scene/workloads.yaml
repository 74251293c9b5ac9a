apiVersion: apps/v1
kind: Deployment
metadata: { name: orders-api }
spec:
  selector: { matchLabels: { app: orders-api } }
  template:
    metadata: { labels: { app: orders-api } }
    spec:
      schedulerName: batch-scheduler
      containers:
        - { name: app, image: "nginx:1.27" }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: indexer }
spec:
  selector: { matchLabels: { app: indexer } }
  template:
    metadata: { labels: { app: indexer } }
    spec:
      containers:
        - { name: app, image: "nginx:1.27", resources: { requests: { memory: 40Gi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: frontend }
spec:
  replicas: 4
  strategy: { type: Recreate }
  selector: { matchLabels: { app: frontend } }
  template:
    metadata: { labels: { app: frontend } }
    spec:
      # At most one Pod with the label app=frontend per node.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: { matchLabels: { app: frontend } }
      containers:
        - { name: app, image: "nginx:1.27", resources: { requests: { cpu: 200m } } }
---
apiVersion: v1
kind: Pod
metadata: { name: report }
spec:
  schedulingGates: [{ name: example.com/approval }]
  affinity:
    nodeAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 10
          preference: { matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-1] }] }
  containers:
    - { name: app, image: "nginx:1.27", resources: { requests: { cpu: 300m, memory: 300Mi } } }
---
apiVersion: v1
kind: Pod
metadata: { name: metrics-agent }
spec:
  nodeSelector: { kubernetes.io/hostname: node-3 }
  containers:
    - { name: metrics-agent, image: "nginx:1.27", resources: { requests: { cpu: 250m, memory: 100Mi } } }
