apiVersion: v1
kind: Service
metadata: { name: portal }
spec: { selector: { app: portal }, ports: [{ port: 80 }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: portal }
spec:
  replicas: 1
  selector: { matchLabels: { app: portal } }
  template:
    metadata: { labels: { app: portal } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: "nginx:1.27"
        ports: [{ containerPort: 80 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: mailer }
spec:
  replicas: 1
  selector: { matchLabels: { app: mailer } }
  template:
    metadata: { labels: { app: mailer } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: "busybox:1.36"
        command: [sleep, 1d]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: pricing }
spec:
  replicas: 1
  selector: { matchLabels: { app: pricing } }
  template:
    metadata: { labels: { app: pricing } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: "busybox:1.36"
        command: [sleep, 1d]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: reporting }
spec:
  replicas: 1
  selector: { matchLabels: { app: reporting } }
  template:
    metadata: { labels: { app: reporting } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: "busybox:1.36"
        command: [sleep, 1d]
