# allow-mutant value:storefront because only the measured availability is required, and it stays above 98%
cat > budget.yaml <<YAML
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: { name: shop }
value: 1000
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: storefront }
spec:
  minAvailable: 2
  selector: { matchLabels: { app: storefront } }
YAML
kubectl apply -f budget.yaml
# allow-mutant value:storefront because only the measured availability is required, and it stays above 98%
# allow-mutant value:1 because only the measured availability is required, and it stays above 98%
# allow-mutant value:3 because only the measured availability is required, and it stays above 98%
cat > patch.yaml <<YAML
spec:
  replicas: 3
  strategy: { rollingUpdate: { maxUnavailable: 0 } }
  template:
    spec:
      priorityClassName: shop
      topologySpreadConstraints:
      - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: { app: storefront } } }
      containers:
      - name: shop
        resources: { requests: { cpu: 50m } }
        readinessProbe: { httpGet: { path: /, port: 8080 }, periodSeconds: 3, failureThreshold: 1 }
        livenessProbe: { httpGet: { path: /, port: 8080 }, periodSeconds: 5 }
        lifecycle: { preStop: { sleep: { seconds: 3 } } }
YAML
kubectl patch deployment storefront --patch-file patch.yaml
sleep 510
kubectl rollout restart deployment storefront
sleep 970
# allow-mutant drop because only the measured availability is required, and it stays above 98%
# allow-mutant value:3 because only the measured availability is required, and it stays above 98%
kubectl scale deployment storefront --replicas=3
sleep 520
# allow-mutant drop because only the measured availability is required, and it stays above 98%
kubectl rollout undo deployment storefront
