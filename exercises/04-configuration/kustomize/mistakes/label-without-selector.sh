# catches: tour
# message: whose-artists
mkdir scene/city
cat > scene/city/kustomization.yaml <<END
resources:
- ../base
namePrefix: city-
labels:
- pairs: { place: city }
replicas:
- name: tent
  count: 3
images:
- name: nginx
  newTag: "1.28"
configMapGenerator:
- name: programme
  behavior: merge
  literals:
  - SHOW=lions
END
kubectl apply -k scene/village
kubectl apply -k scene/city
