mkdir scene/city
cat > scene/city/kustomization.yaml <<END
resources: [../base]
namePrefix: city-
commonLabels: { place: city }
configMapGenerator: [{ name: programme, behavior: replace, literals: [SHOW=lions] }]
patches:
- target: { kind: Deployment, name: tent }
  patch: |
    - { op: replace, path: /spec/replicas, value: 3 }
    - { op: replace, path: /spec/template/spec/containers/0/image, value: "nginx:1.28" }
END
kubectl kustomize scene/village | kubectl apply -f -
kubectl kustomize scene/city | kubectl apply -f -
