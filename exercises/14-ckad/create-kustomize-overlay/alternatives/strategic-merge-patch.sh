mkdir staging
cat > staging/kustomization.yaml <<YAML
namespace: staging
resources: [../scene/base]
patches:
- path: patch.yaml
YAML
cat > staging/patch.yaml <<YAML
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 3
  template:
    spec:
      containers:
      - { name: nginx, image: "nginx:1.27", env: [{ name: LOG_LEVEL, value: debug }] }
YAML
kubectl apply -k staging
kubectl rollout status deployment web -n staging
