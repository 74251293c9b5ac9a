apiVersion: v1
kind: Namespace
metadata: { name: library }
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: local-path
  annotations: { storageclass.kubernetes.io/is-default-class: "true" }
provisioner: rancher.io/local-path
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: Delete
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: scribe, namespace: library }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: scribe } }
  template:
    metadata: { labels: { app: scribe } }
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{ name: desk, image: "busybox:1.36", command: [sleep, infinity] }]
