# catches: lions
# message: lions-in-the-village
mkdir scene/city
cat > scene/city/kustomization.yaml <<END
resources: [../base]
namePrefix: city-
labels: [{ pairs: { place: city }, includeSelectors: true }]
replicas: [{ name: tent, count: 3 }]
images: [{ name: nginx, newTag: "1.28" }]
END
sed -i s/clowns/lions/ scene/base/kustomization.yaml
kubectl apply -k scene/village
kubectl apply -k scene/city
