kubectl apply -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata: { name: media }
spec:
  capacity: { storage: 2Gi }
  accessModes: [ReadOnlyMany]
  persistentVolumeReclaimPolicy: Retain
  storageClassName: manual
  hostPath: { path: /srv/media }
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
  - name: media
    persistentVolumeClaim: { claimName: gallery }
END
