kubefold check scene/kite.yaml
sed -i 's/"nginx"/"nginx:1.27"/; /hostNetwork/d; /privileged/d; /volumeMounts/d; /volumes/d; /runtime/d' scene/kite.yaml
kubectl apply -f scene/kite.yaml
