# catches: override-config
# message: old-value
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
kubectl get configmap -o name | grep prod | xargs -I @ kubectl patch @ -p '{"data":{"LOG_LEVEL":"warn"}}'
