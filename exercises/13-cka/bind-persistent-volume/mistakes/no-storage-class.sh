# catches: volume
# message: differs
kubectl apply -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata: { name: media }
spec:
  capacity: { storage: 2Gi }
  accessModes: [ReadOnlyMany]
  hostPath: { path: /srv/media }
END
