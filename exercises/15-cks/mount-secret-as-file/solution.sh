kubectl set env deployment billing API_KEY-
kubectl patch deployment billing -p '
spec:
  template:
    spec:
      volumes:
      - name: payment-provider
        secret:
          secretName: payment-provider
          defaultMode: 0400
      containers:
      - name: main
        volumeMounts:
        - name: payment-provider
          mountPath: /etc/credentials'
