cat > patch.yaml <<YAML
spec:
  template:
    spec:
      containers:
      - name: catalog
        livenessProbe:
          httpGet: { path: /healthz, port: 8080 }
          periodSeconds: 5
        readinessProbe:
          httpGet: { path: /ready, port: 8080 }
          periodSeconds: 5
YAML
kubectl patch deployment catalog --patch-file patch.yaml
