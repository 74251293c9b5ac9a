apiVersion: v1
kind: Namespace
metadata: { name: station }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: announcer, namespace: station }
spec:
  replicas: 2
  selector: { matchLabels: { app: announcer } }
  template:
    metadata: { labels: { app: announcer } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: voice
        image: busybox:1.36
        env: [{ name: VOICE, value: anna }]
        command:
        - sh
        - -c
        - |
          echo "INFO warming up"
          if [ $VOICE = anna ]; then echo "INFO next train from platform 3"; sleep 10d; fi
          echo "WARN the tape of $VOICE is dusty"
          echo "ERROR the tape of $VOICE has no numbers above 2"
          exit 1
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: clock, namespace: station }
spec:
  selector: { matchLabels: { app: clock } }
  template:
    metadata: { labels: { app: clock } }
    spec:
      containers: [{ name: hands, image: "nginx:1.27" }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: luggage, namespace: station }
spec:
  selector: { matchLabels: { app: luggage } }
  template:
    metadata: { labels: { app: luggage } }
    spec:
      containers: [{ name: boxes, image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, 300M, --vm-hang, "0"] }]
