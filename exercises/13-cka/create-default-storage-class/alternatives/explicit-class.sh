kubectl annotate storageclass local-path storageclass.kubernetes.io/is-default-class=false --overwrite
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
  storageClassName: local-retain
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1024Mi } }
END
kubectl patch deployment wiki -n intranet -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"uploads"}}],"containers":[{"name":"app","volumeMounts":[{"name":"data","mountPath":"/uploads"}]}]}}}}'
