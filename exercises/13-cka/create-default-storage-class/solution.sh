kubectl annotate storageclass local-path storageclass.kubernetes.io/is-default-class-
kubectl apply -f - <<END
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: local-retain
  annotations: { storageclass.kubernetes.io/is-default-class: "true" }
provisioner: rancher.io/local-path
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: Retain
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: uploads, namespace: intranet }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
END
cat > wiki.yaml <<END
spec:
  template:
    spec:
      containers:
      - name: app
        volumeMounts: [{ name: uploads, mountPath: /uploads }]
      volumes:
      - name: uploads
        persistentVolumeClaim: { claimName: uploads }
END
kubectl patch deployment wiki -n intranet --patch-file wiki.yaml
