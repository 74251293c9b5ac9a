kubectl set env deployment kitchen SPICE-
kubectl patch deployment kitchen -p '
spec:
  template:
    spec:
      volumes:
      - name: recipe
        secret:
          secretName: recipe
          defaultMode: 0400
      containers:
      - name: main
        volumeMounts:
        - name: recipe
          mountPath: /etc/recipe'
