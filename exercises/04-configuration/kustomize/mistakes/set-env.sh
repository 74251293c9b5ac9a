# catches: lions
# message: no-new-name
mkdir scene/city
cat > scene/city/kustomization.yaml <<END
resources: [../base]
namePrefix: city-
labels: [{ pairs: { place: city }, includeSelectors: true }]
replicas: [{ name: tent, count: 3 }]
images: [{ name: nginx, newTag: "1.28" }]
END
kubectl apply -k scene/village
kubectl apply -k scene/city
sleep 15
kubectl set env deployment/city-tent SHOW=lions
