apiVersion: apps/v1
kind: Deployment
metadata:
  name: billing
spec:
  replicas: 2
  selector:
    matchLabels:
      app: billing
  template:
    metadata:
      labels:
        app: billing
    spec:
      containers:
      - name: web
        image: nginx:1.27
        env:
        - name: LANGUAGE
          valueFrom:
            configMapKeyRef:
              name: billing-settings
              key: language
        volumeMounts:
        - name: credentials
          mountPath: /etc/billing-db
      volumes:
      - name: credentials
        secret:
          secretName: billing-db
