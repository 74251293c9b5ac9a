# catches: overlay
# message: base-not-used
cp -r scene/stall copy
mkdir winter
cat > winter/kustomization.yaml <<YAML
namespace: winter
resources: [../copy]
images:
- { name: nginx, newTag: "1.27" }
replicas:
- { name: stall, count: 3 }
configMapGenerator:
- name: board
  behavior: merge
  literals: [TODAY=chestnuts]
YAML
kubectl apply -k winter
kubectl rollout status deployment stall -n winter
