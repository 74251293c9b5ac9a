# catches: apply
# message: not-applied
sed -i 's/"nginx"/"nginx:1.27"/; /hostNetwork/d; /privileged/d; /volumeMounts/d; /volumes/d; /runtime/d' scene/web.yaml
kubectl create deployment web --image=nginx --replicas=2
