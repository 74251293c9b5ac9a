# catches: overlay
# message: base-changed
mkdir winter
sed -i 's/apples/chestnuts/' scene/stall/kustomization.yaml
sed -i 's/1.26/1.27/; s/^spec:/spec:\n  replicas: 3/' scene/stall/stall.yaml
printf 'namespace: winter\nresources: [../scene/stall]\n' > winter/kustomization.yaml
kubectl apply -k winter
