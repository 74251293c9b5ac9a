cat > patch.yaml <<END
spec:
  template:
    spec:
      containers:
      - name: keeper
        volumeMounts:
        - { name: memory, mountPath: /recipe }
        - { name: data, mountPath: /book }
        - { name: info, mountPath: /about }
      volumes:
      - { name: memory, emptyDir: { medium: Memory, sizeLimit: 8Mi } }
      - { name: data, emptyDir: {} }
      - name: info
        projected: { sources: [{ downwardAPI: { items: [{ path: labels, fieldRef: { fieldPath: metadata.labels } }] } }] }
END
kubectl patch deployment hut --patch-file patch.yaml
answer avalanche No
