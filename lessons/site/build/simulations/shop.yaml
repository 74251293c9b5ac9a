# The shop that the pictures of the home page show. showcase.ts applies it when the site is built.
apiVersion: apps/v1
kind: Deployment
metadata: {name: db}
spec:
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      containers:
        - name: db
          image: mysql:8.4
          env:
            - {name: MYSQL_DATABASE, value: shop}
            - {name: MYSQL_ROOT_PASSWORD, value: change-me}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
        - name: web
          image: wordpress:6.8
          env:
            - {name: WORDPRESS_DB_HOST, value: db}
            - {name: WORDPRESS_DB_NAME, value: shop}
            - {name: WORDPRESS_DB_USER, value: root}
            - {name: WORDPRESS_DB_PASSWORD, value: change-me}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec:
  selector: {app: db}
  ports: [{port: 3306}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  ports: [{port: 80}]
