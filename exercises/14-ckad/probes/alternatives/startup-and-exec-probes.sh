cat > patch.yaml <<YAML
spec:
  template:
    spec:
      containers:
      - name: oven
        startupProbe: { httpGet: { path: /bread, port: 8080 }, periodSeconds: 5, failureThreshold: 12 }
        livenessProbe: { httpGet: null, exec: { command: [cat, /www/fire] } }
        readinessProbe: { exec: { command: [cat, /www/bread] }, failureThreshold: 1 }
YAML
kubectl patch deployment oven --patch-file patch.yaml
kubectl rollout status deployment oven
