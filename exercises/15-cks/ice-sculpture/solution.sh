kubectl patch deployment swan -p '
spec:
  template:
    spec:
      volumes:
      - name: notes
        emptyDir: {}
      containers:
      - name: main
        securityContext:
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: notes
          mountPath: /notes'
