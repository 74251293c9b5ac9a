kubectl apply -f - <<YAML
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: logbook }
spec:
  volumeName: shelf
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 200Mi } }
YAML
cat > patch.yaml <<YAML
spec:
  template:
    spec:
      initContainers:
      - name: reader
        image: busybox:1.36
        restartPolicy: Always
        command: [sh, -c, "tail -n +1 -F /logbook/night.txt"]
        volumeMounts: [{ name: logbook, mountPath: /logbook, readOnly: true }]
      containers:
      - name: keeper
        volumeMounts: [{ name: logbook, mountPath: /logbook }]
      volumes:
      - name: logbook
        persistentVolumeClaim: { claimName: logbook }
YAML
kubectl patch deployment keeper --patch-file patch.yaml
kubectl rollout status deployment keeper
