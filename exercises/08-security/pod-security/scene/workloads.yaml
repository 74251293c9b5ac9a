apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: audit-logger
spec:
  selector:
    matchLabels:
      app: audit-logger
  template:
    metadata:
      labels:
        app: audit-logger
    spec:
      containers:
      - name: logger
        image: busybox:1.36
        command:
        - sh
        - -c
        - mkdir -p /log || exit 1; trap exit TERM; while date >> /log/today; do sleep 5; done; exit 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: metrics-agent
spec:
  selector:
    matchLabels:
      app: metrics-agent
  template:
    metadata:
      labels:
        app: metrics-agent
    spec:
      containers:
      - name: agent
        image: busybox:1.36
        command: [sh, -c, 'trap exit TERM; while true; do sleep 1; done']
        # Added as a workaround for a startup failure.
        securityContext:
          privileged: true
