# catches: careful
# message: no-table
kubectl create configmap recipe -n bakery --from-file=scene/recipe.txt
kubectl create secret generic secrets -n bakery --from-literal=yeast="grandma's, since 1931"
cat > patch.yaml <<YAML
spec:
  template:
    spec:
      containers:
      - name: baker
        env:
        - { name: YEAST, valueFrom: { secretKeyRef: { name: secrets, key: yeast } } }
        securityContext:
          runAsUser: 1000
          readOnlyRootFilesystem: true
          allowPrivilegeEscalation: false
          capabilities: { drop: [ALL] }
        volumeMounts:
        - { name: recipe, mountPath: /etc/bakery }
      volumes:
      - { name: recipe, configMap: { name: recipe } }
      - { name: tmp, emptyDir: {} }
YAML
kubectl patch deployment oven -n bakery --patch-file patch.yaml
kubectl rollout status deployment oven -n bakery
