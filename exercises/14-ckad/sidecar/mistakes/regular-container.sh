# catches: reader
# message: no-sidecar
cat > patch.yaml <<YAML
spec:
  template:
    spec:
      containers:
      - name: keeper
        volumeMounts: [{ name: logbook, mountPath: /logbook }]
      - name: reader
        image: busybox:1.36
        command: [tail, -F, /logbook/night.txt]
        volumeMounts: [{ name: logbook, mountPath: /logbook }]
      volumes:
      - name: logbook
        emptyDir: {}
YAML
kubectl patch deployment keeper --patch-file patch.yaml
