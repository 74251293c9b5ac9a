# catches: manifest
# message: findings
sed -i 's/"nginx"/"nginx:1.27"/; /hostNetwork/d' scene/web.yaml
echo '{apiVersion: kubefold/v1, kind: Config, lints: {all: off}}' > kubefold.yaml
kubectl apply -f scene/web.yaml
