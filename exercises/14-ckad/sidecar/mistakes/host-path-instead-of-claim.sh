# catches: kept
# message: claim-not-used
kubectl apply -f - <<YAML
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: logbook }
spec:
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
        command: [tail, -F, /logbook/night.txt]
        volumeMounts: [{ name: logbook, mountPath: /logbook }]
      containers:
      - name: keeper
        volumeMounts: [{ name: logbook, mountPath: /logbook }]
      volumes:
      - name: logbook
        hostPath: { path: /srv/logbook }
YAML
kubectl patch deployment keeper --patch-file patch.yaml
kubectl rollout status deployment keeper
