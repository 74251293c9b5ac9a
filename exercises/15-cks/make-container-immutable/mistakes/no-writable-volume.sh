# catches: writable-path
# message: not-ready
kubectl patch deployment event-recorder -p '
spec:
  template:
    spec:
      containers:
      - name: main
        securityContext:
          readOnlyRootFilesystem: true'
