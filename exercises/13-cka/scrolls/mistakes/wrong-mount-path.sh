# catches: scribe
# message: not-mounted
kubectl annotate storageclass local-path storageclass.kubernetes.io/is-default-class-
kubectl apply -f - <<END
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: vellum
  annotations: { storageclass.kubernetes.io/is-default-class: "true" }
provisioner: rancher.io/local-path
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: Retain
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: scrolls, namespace: library }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
END
kubectl patch deployment scribe -n library -p '{"spec":{"template":{"spec":{"volumes":[{"name":"scrolls","persistentVolumeClaim":{"claimName":"scrolls"}}],"containers":[{"name":"desk","volumeMounts":[{"name":"scrolls","mountPath":"/scrolls/data"}]}]}}}}'
