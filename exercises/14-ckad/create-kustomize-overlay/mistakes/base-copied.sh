# catches: overlay
# message: base-not-used
cp -r scene/base copy
mkdir staging
cat > staging/kustomization.yaml <<YAML
namespace: staging
resources: [../copy]
images:
- { name: nginx, newTag: "1.27" }
replicas:
- { name: web, count: 3 }
configMapGenerator:
- name: web-config
  behavior: merge
  literals: [LOG_LEVEL=debug]
YAML
kubectl apply -k staging
kubectl rollout status deployment web -n staging
