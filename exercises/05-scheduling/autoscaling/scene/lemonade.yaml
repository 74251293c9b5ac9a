apiVersion: apps/v1
kind: Deployment
metadata:
  name: lemonade
spec:
  selector:
    matchLabels:
      app: lemonade
  template:
    metadata:
      labels:
        app: lemonade
    spec:
      containers:
      - name: stand
        image: registry.k8s.io/hpa-example
        ports:
        - containerPort: 80
---
apiVersion: v1
kind: Service
metadata:
  name: lemonade
spec:
  selector:
    app: lemonade
  ports:
  - port: 80
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: lemonade
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: lemonade
  minReplicas: 1
  maxReplicas: 5
  metrics:
  - type: Resource
    resource:
      name: cpu
      target:
        type: Utilization
        averageUtilization: 50
  behavior:
    scaleDown:
      stabilizationWindowSeconds: 0
---
# Load generator: sends requests for a minute, then pauses for 45 seconds.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: school-bus
spec:
  selector:
    matchLabels:
      app: school-bus
  template:
    metadata:
      labels:
        app: school-bus
    spec:
      containers:
      - name: children
        image: busybox:1.36
        command: [sh, -c]
        args:
        - |
          while true; do
            for child in $(seq 60); do wget -q -O /dev/null http://lemonade; sleep 1; done
            sleep 45
          done
