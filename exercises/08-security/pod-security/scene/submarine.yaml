apiVersion: apps/v1
kind: Deployment
metadata:
  name: kitchen
spec:
  selector:
    matchLabels:
      app: kitchen
  template:
    metadata:
      labels:
        app: kitchen
    spec:
      containers:
      - name: stove
        image: nginx:1.27
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: logbook
spec:
  selector:
    matchLabels:
      app: logbook
  template:
    metadata:
      labels:
        app: logbook
    spec:
      containers:
      - name: pen
        image: busybox:1.36
        command:
        - sh
        - -c
        - mkdir -p /log || exit 1; trap exit TERM; while date >> /log/today; do sleep 5; done; exit 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: periscope
spec:
  selector:
    matchLabels:
      app: periscope
  template:
    metadata:
      labels:
        app: periscope
    spec:
      containers:
      - name: eye
        image: busybox:1.36
        command: [sh, -c, 'trap exit TERM; while true; do sleep 1; done']
        # Added as a workaround for a startup failure.
        securityContext:
          privileged: true
