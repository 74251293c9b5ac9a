# catches: fix-node-3
# message: no-volume
sed '/volumeMounts/,$d' scene/pods.yaml > no-volume.yaml
kubectl apply -f no-volume.yaml
