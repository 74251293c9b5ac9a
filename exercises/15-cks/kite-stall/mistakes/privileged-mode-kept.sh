# catches: clean
# message: findings
sed -i 's/"nginx"/"nginx:1.27"/; /hostNetwork/d' scene/kite.yaml
kubectl apply -f scene/kite.yaml
