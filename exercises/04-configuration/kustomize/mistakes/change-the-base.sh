# catches: override-config
# message: staging-affected
mkdir scene/prod
cat > scene/prod/kustomization.yaml <<END
resources: [../base]
namePrefix: prod-
labels: [{ pairs: { env: prod }, includeSelectors: true }]
replicas: [{ name: catalog, count: 3 }]
images: [{ name: nginx, newTag: "1.28" }]
END
sed -i s/debug/warn/ scene/base/kustomization.yaml
kubectl apply -k scene/staging
kubectl apply -k scene/prod
