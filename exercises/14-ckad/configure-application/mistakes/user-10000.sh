# catches: security-context
# message: wrong-user
kubectl create configmap app-config -n payments --from-file=scene/app.properties
kubectl create secret generic db-credentials -n payments --from-literal=password="r7'Kq,2x Vb"
cat > patch.yaml <<YAML
spec:
  template:
    spec:
      containers:
      - name: api
        env:
        - { name: DB_PASSWORD, valueFrom: { secretKeyRef: { name: db-credentials, key: password } } }
        securityContext:
          runAsUser: 10000
          readOnlyRootFilesystem: true
          allowPrivilegeEscalation: false
          capabilities: { drop: [ALL] }
        volumeMounts:
        - { name: app-config, mountPath: /etc/payments }
        - { name: tmp, mountPath: /tmp }
      volumes:
      - { name: app-config, configMap: { name: app-config } }
      - { name: tmp, emptyDir: {} }
YAML
kubectl patch deployment payments-api -n payments --patch-file patch.yaml
kubectl rollout status deployment payments-api -n payments
