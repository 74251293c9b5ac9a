cat > patch.yaml <<END
spec:
  template:
    spec:
      containers:
      - name: app
        volumeMounts:
        - { name: memory, mountPath: /tokens }
        - { name: data, mountPath: /data }
        - { name: info, mountPath: /podinfo }
      volumes:
      - { name: memory, emptyDir: { medium: Memory, sizeLimit: 8Mi } }
      - { name: data, emptyDir: {} }
      - name: info
        projected: { sources: [{ downwardAPI: { items: [{ path: labels, fieldRef: { fieldPath: metadata.labels } }] } }] }
END
kubectl patch deployment api --patch-file patch.yaml
answer pod-replaced No
