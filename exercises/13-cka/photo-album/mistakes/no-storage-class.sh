# catches: volume
# message: differs
kubectl apply -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata: { name: photos }
spec:
  capacity: { storage: 2Gi }
  accessModes: [ReadOnlyMany]
  hostPath: { path: /srv/photos }
END
