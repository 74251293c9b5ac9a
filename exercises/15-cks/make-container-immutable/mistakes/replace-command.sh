# catches: read-only
# message: changed
kubectl patch deployment event-recorder -p '
spec:
  template:
    spec:
      containers:
      - name: main
        command: [sleep, 1d]
        securityContext:
          readOnlyRootFilesystem: true'
