cat > budget.yaml <<YAML
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: { name: shop }
value: 1000
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: umbrellas }
spec:
  minAvailable: 2
  selector: { matchLabels: { app: umbrellas } }
YAML
kubectl apply -f budget.yaml
cat > patch.yaml <<YAML
spec:
  replicas: 3
  strategy: { rollingUpdate: { maxUnavailable: 0 } }
  template:
    spec:
      priorityClassName: shop
      topologySpreadConstraints:
      - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: { app: umbrellas } } }
      containers:
      - name: shop
        resources: { requests: { cpu: 50m } }
        readinessProbe: { httpGet: { path: /, port: 8080 }, periodSeconds: 3, failureThreshold: 1 }
        livenessProbe: { httpGet: { path: /, port: 8080 }, periodSeconds: 5 }
        lifecycle: { preStop: { sleep: { seconds: 3 } } }
YAML
kubectl patch deployment umbrellas --patch-file patch.yaml
sleep 510
kubectl rollout restart deployment umbrellas
sleep 970
kubectl scale deployment umbrellas --replicas=3
sleep 520
kubectl rollout undo deployment umbrellas
