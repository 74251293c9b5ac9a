# catches: frozen
# message: changed
kubectl patch deployment swan -p '
spec:
  template:
    spec:
      containers:
      - name: main
        command: [sleep, 1d]
        securityContext:
          readOnlyRootFilesystem: true'
