# catches: notes
# message: not-ready
kubectl patch deployment swan -p '
spec:
  template:
    spec:
      containers:
      - name: main
        securityContext:
          readOnlyRootFilesystem: true'
