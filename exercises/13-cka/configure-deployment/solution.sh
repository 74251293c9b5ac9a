kubectl create configmap app-config -n billing --from-file=scene/app.properties
kubectl create secret generic tax-api -n billing --from-literal=key=k7f3a9c2
cat > invoices.yaml <<END
spec:
  template:
    spec:
      containers:
      - name: web
        env:
        - name: API_KEY
          valueFrom: { secretKeyRef: { name: tax-api, key: key } }
        resources:
          requests: { cpu: 100m, memory: 64Mi }
          limits: { cpu: 100m, memory: 64Mi }
        volumeMounts: [{ name: app-config, mountPath: /etc/app }]
      volumes:
      - name: app-config
        configMap: { name: app-config }
END
kubectl patch deployment invoices -n billing --patch-file invoices.yaml
kubectl rollout status deployment/invoices -n billing
