# catches: album
# message: not-by-claim
kubectl apply -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata: { name: photos }
spec:
  capacity: { storage: 2Gi }
  accessModes: [ReadOnlyMany]
  persistentVolumeReclaimPolicy: Retain
  storageClassName: family
  hostPath: { path: /srv/photos }
---
apiVersion: v1
kind: Pod
metadata: { name: album, namespace: family }
spec:
  containers:
  - name: main
    image: busybox:1.36
    command: [sleep, infinity]
    volumeMounts: [{ name: host, mountPath: /photos }]
  volumes:
  - name: photos
    persistentVolumeClaim: { claimName: album }
  - { name: host, hostPath: { path: /srv/photos } }
END
