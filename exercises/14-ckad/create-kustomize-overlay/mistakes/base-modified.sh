# catches: overlay
# message: base-changed
mkdir staging
sed -i 's/info/debug/' scene/base/kustomization.yaml
sed -i 's/1.26/1.27/; s/^spec:/spec:\n  replicas: 3/' scene/base/deployment.yaml
printf 'namespace: staging\nresources: [../scene/base]\n' > staging/kustomization.yaml
kubectl apply -k staging
