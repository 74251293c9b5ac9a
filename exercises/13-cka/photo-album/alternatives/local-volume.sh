kubectl apply -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata: { name: photos }
spec:
  capacity: { storage: 2Gi }
  accessModes: [ReadOnlyMany]
  persistentVolumeReclaimPolicy: Retain
  storageClassName: family
  local: { path: /srv/photos }
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-1] }]
---
apiVersion: v1
kind: Pod
metadata: { name: album, namespace: family }
spec:
  containers:
  - name: main
    image: busybox:1.36
    command: [sleep, infinity]
    volumeMounts: [{ name: photos, mountPath: /photos }]
  volumes:
  - { name: scratch, emptyDir: {} }
  - name: photos
    persistentVolumeClaim: { claimName: album }
END
