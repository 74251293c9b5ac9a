# catches: reuse-volume
# message: wrong-volume
echo '{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"archive"},"spec":{"storageClassName":"","accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}' | kubectl apply -f -
