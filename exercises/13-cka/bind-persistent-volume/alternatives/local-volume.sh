kubectl apply -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata: { name: media }
spec:
  capacity: { storage: 2Gi }
  accessModes: [ReadOnlyMany]
  persistentVolumeReclaimPolicy: Retain
  storageClassName: manual
  local: { path: /srv/media }
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-1] }]
---
apiVersion: v1
kind: Pod
metadata: { name: gallery, namespace: cms }
spec:
  containers:
  - name: main
    image: busybox:1.36
    command: [sleep, infinity]
    volumeMounts: [{ name: media, mountPath: /media }]
  volumes:
  - { name: scratch, emptyDir: {} }
  - name: media
    persistentVolumeClaim: { claimName: gallery }
END
