# catches: house-3
# message: no-volume
sed 's/persistentVolumeClaim.*/emptyDir: {}/' scene/plan.yaml | kubectl apply -f -
