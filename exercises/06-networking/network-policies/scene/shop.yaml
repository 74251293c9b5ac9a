apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - { name: main, image: "nginx:alpine" }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: api
spec:
  selector: { matchLabels: { app: api } }
  template:
    metadata: { labels: { app: api } }
    spec:
      containers:
        - { name: main, image: "nginx:alpine" }
---
apiVersion: v1
kind: Service
metadata: { name: api }
spec:
  selector: { app: api }
  ports: [{ port: 80 }]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: db
spec:
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      containers:
        - { name: main, image: "postgres:17", env: [{ name: POSTGRES_PASSWORD, value: secret }] }
---
apiVersion: v1
kind: Service
metadata: { name: db }
spec:
  selector: { app: db }
  ports: [{ name: postgres, port: 5432 }, { name: metrics, port: 9187 }]
---
apiVersion: v1
kind: Pod
metadata: { name: parrot, labels: { app: monitor } }
spec:
  containers:
    - { name: main, image: "nginx:alpine" }
---
apiVersion: v1
kind: Namespace
metadata: { name: watch, labels: { team: watch } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: monitor, namespace: watch }
spec:
  selector: { matchLabels: { app: monitor } }
  template:
    metadata: { labels: { app: monitor } }
    spec:
      containers:
        - { name: main, image: "nginx:alpine" }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: visitor, namespace: watch }
spec:
  selector: { matchLabels: { app: visitor } }
  template:
    metadata: { labels: { app: visitor } }
    spec:
      containers:
        - { name: main, image: "nginx:alpine" }
---
apiVersion: v1
kind: Namespace
metadata: { name: staging }
