# catches: manifest
# message: findings
sed -i 's/"nginx"/"nginx:1.27"/; /hostNetwork/d' scene/web.yaml
kubectl apply -f scene/web.yaml
