cat > patch.yaml <<YAML
spec:
  template:
    spec:
      containers:
      - name: oven
        livenessProbe:
          httpGet: { path: /fire, port: 8080 }
          periodSeconds: 5
        readinessProbe:
          httpGet: { path: /bread, port: 8080 }
          periodSeconds: 5
YAML
kubectl patch deployment oven --patch-file patch.yaml
kubectl rollout status deployment oven
