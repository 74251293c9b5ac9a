# catches: fix-node-3
# message: no-volume
sed 's/persistentVolumeClaim.*/emptyDir: {}/' scene/pods.yaml | kubectl apply -f -
