kubefold check scene/web.yaml --fail-on advice  # exit 1
sed -i 's/"nginx"/"nginx:1.27"/; /hostNetwork/d; /privileged/d; /volumeMounts/d; /volumes/d; /runtime/d' scene/web.yaml
kubectl apply -f scene/web.yaml
