apiVersion: apps/v1
kind: Deployment
metadata:
  name: booking
spec:
  replicas: 2
  selector:
    matchLabels:
      app: booking
  template:
    metadata:
      labels:
        app: booking
    spec:
      containers:
      - name: app
        image: registry.k8s.io/e2e-test-images/agnhost:2.53
        args: [netexec]
---
apiVersion: v1
kind: Service
metadata:
  name: booking
spec:
  type: NodePort
  sessionAffinity: ClientIP
  selector:
    app: booking
  ports:
  - port: 80
    targetPort: 8080
    nodePort: 30032
---
apiVersion: v1
kind: Pod
metadata:
  name: frontend
spec:
  containers:
  - name: client
    image: busybox:1.36
    command: [sleep, 100d]
