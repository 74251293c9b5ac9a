sed -i 's/app: frontend/app: frontend, api-access: "yes"/; s/labels: { app: api/&, tier: backend/; s/labels: { app: inventory/&, zone: internal/' scene/pods.yaml
kubectl apply -f scene/pods.yaml
