apiVersion: apps/v1
kind: Deployment
metadata:
  name: catalog
spec:
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: catalog
  template:
    metadata:
      labels:
        app: catalog
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        command: [sh, -c, 'sleep 12; exec nginx -g "daemon off;"']
        readinessProbe:
          httpGet: { port: 80 }
          periodSeconds: 1
---
apiVersion: v1
kind: Service
metadata:
  name: catalog
spec:
  selector:
    app: catalog
  ports:
  - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: storefront
spec:
  selector:
    matchLabels:
      app: storefront
  template:
    metadata:
      labels:
        app: storefront
    spec:
      containers:
      - name: app
        image: busybox:1.36
        command:
        - sh
        - -c
        - |
          wget -q -T 2 -O /dev/null http://catalog || { echo "cannot connect to catalog, exiting"; exit 1; }
          echo started
          trap exit TERM
          while true; do sleep 1; done
