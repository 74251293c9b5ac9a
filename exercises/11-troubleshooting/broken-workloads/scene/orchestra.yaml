apiVersion: v1
kind: ConfigMap
metadata:
  name: score
data:
  Key: D major
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: conductor
spec:
  selector:
    matchLabels:
      app: conductor
  template:
    metadata:
      labels:
        app: conductor
    spec:
      containers:
      - name: baton
        image: nginx:1.27
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: flute
spec:
  selector:
    matchLabels:
      app: flute
  template:
    metadata:
      labels:
        app: flute
    spec:
      serviceAccountName: flutist
      containers:
      - name: player
        image: nginx:1.27
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: horn
spec:
  selector:
    matchLabels:
      app: horn
  template:
    metadata:
      labels:
        app: horn
    spec:
      nodeSelector:
        kubernetes.io/hostname: node-3
      containers:
      - name: player
        image: nginx:1.27
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: harp
spec:
  selector:
    matchLabels:
      app: harp
  template:
    metadata:
      labels:
        app: harp
    spec:
      containers:
      - name: player
        image: nginx:1.27
        env:
        - name: KEY
          valueFrom:
            configMapKeyRef:
              name: score
              key: key
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: drum
spec:
  selector:
    matchLabels:
      app: drum
  template:
    metadata:
      labels:
        app: drum
    spec:
      initContainers:
      - name: look-up
        image: busybox
        command:
        - sh
        - -c
        - until wget -qO- -T 1 http://conductor > /dev/null 2>&1; do echo "I do not see the conductor"; sleep 10; done
      containers:
      - name: player
        image: nginx:1.27
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: viola
spec:
  selector:
    matchLabels:
      app: viola
  template:
    metadata:
      labels:
        app: viola
    spec:
      containers:
      - name: player
        image: nginx:1.27
      - name: tuner
        image: busybox
        env:
        - name: PITCH
          value: '44'
        command:
        - sh
        - -c
        - if [ $PITCH -lt 400 ]; then echo "an A of $PITCH Hz? the strings would hang to the floor"; exit 1; fi; sleep 1d
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cello
spec:
  selector:
    matchLabels:
      app: cello
  template:
    metadata:
      labels:
        app: cello
    spec:
      containers:
      - name: player
        image: nginx:1.27
        readinessProbe:
          httpGet:
            path: /tuned
            port: 80
          periodSeconds: 2
