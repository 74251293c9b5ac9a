cat > patch.yaml <<YAML
spec:
  template:
    spec:
      containers:
      - name: catalog
        startupProbe: { httpGet: { path: /ready, port: 8080 }, periodSeconds: 5, failureThreshold: 12 }
        livenessProbe: { httpGet: null, exec: { command: [cat, /www/healthz] } }
        readinessProbe: { exec: { command: [cat, /www/ready] }, failureThreshold: 1 }
YAML
kubectl patch deployment catalog --patch-file patch.yaml
kubectl rollout status deployment catalog
