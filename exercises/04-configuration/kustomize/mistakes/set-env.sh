# catches: override-config
# message: not-generated
mkdir scene/prod
cat > scene/prod/kustomization.yaml <<END
resources: [../base]
namePrefix: prod-
labels: [{ pairs: { env: prod }, includeSelectors: true }]
replicas: [{ name: catalog, count: 3 }]
images: [{ name: nginx, newTag: "1.28" }]
END
kubectl apply -k scene/staging
kubectl apply -k scene/prod
sleep 15
kubectl set env deployment/prod-catalog LOG_LEVEL=warn
