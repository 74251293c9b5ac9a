apiVersion: v1
kind: Namespace
metadata: { name: bakery }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: oven, namespace: bakery }
spec:
  selector: { matchLabels: { app: oven } }
  template:
    metadata: { labels: { app: oven } }
    spec:
      terminationGracePeriodSeconds: 0
      containers:
      - name: baker
        image: busybox:1.36
        command: [sh, -c, "cat /etc/bakery/recipe.txt; sleep 10d"]
