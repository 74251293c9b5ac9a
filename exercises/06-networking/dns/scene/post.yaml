# A client in the namespace town that calls the Service baker in the namespace village.
apiVersion: apps/v1
kind: Deployment
metadata: { name: postman, namespace: town }
spec:
  selector: { matchLabels: { app: postman } }
  template:
    metadata: { labels: { app: postman } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: bicycle
          image: busybox:1.36
          env:
            - { name: TO, value: baker }
          command:
            - sh
            - -c
            - while sleep 3; do wget -q -T 2 -O /dev/null http://$TO && echo delivered || echo "nobody called $TO"; done
---
# A client that calls the Service baker from the same namespace.
apiVersion: apps/v1
kind: Deployment
metadata: { name: crier, namespace: village }
spec:
  selector: { matchLabels: { app: crier } }
  template:
    metadata: { labels: { app: crier } }
    spec:
      terminationGracePeriodSeconds: 1
      dnsPolicy: Default
      containers:
        - name: bell
          image: busybox:1.36
          command:
            - sh
            - -c
            - while sleep 3; do wget -q -T 2 -O /dev/null http://baker && echo "bread is two pennies" || echo "what does bread cost?"; done
