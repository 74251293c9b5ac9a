# catches: stall
# message: not-applied
sed -i 's/"nginx"/"nginx:1.27"/; /hostNetwork/d; /privileged/d; /volumeMounts/d; /volumes/d; /runtime/d' scene/kite.yaml
kubectl create deployment kite --image=nginx --replicas=2
