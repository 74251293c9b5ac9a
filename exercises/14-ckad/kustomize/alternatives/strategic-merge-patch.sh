mkdir winter
cat > winter/kustomization.yaml <<YAML
namespace: winter
resources: [../scene/stall]
patches:
- path: patch.yaml
YAML
cat > winter/patch.yaml <<YAML
apiVersion: apps/v1
kind: Deployment
metadata: { name: stall }
spec:
  replicas: 3
  template:
    spec:
      containers:
      - { name: board, image: "nginx:1.27", env: [{ name: TODAY, value: chestnuts }] }
YAML
kubectl apply -k winter
kubectl rollout status deployment stall -n winter
