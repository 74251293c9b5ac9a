mkdir scene/prod
cat > scene/prod/kustomization.yaml <<END
resources:
- ../base
namePrefix: prod-
labels:
- pairs: { env: prod }
  includeSelectors: true
replicas:
- name: catalog
  count: 3
images:
- name: nginx
  newTag: "1.28"
configMapGenerator:
- name: settings
  behavior: merge
  literals:
  - LOG_LEVEL=warn
END
kubectl apply -k scene/staging
kubectl apply -k scene/prod
