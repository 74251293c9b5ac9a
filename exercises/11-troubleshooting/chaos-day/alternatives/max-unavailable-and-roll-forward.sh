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
  maxUnavailable: 1
  selector: { matchLabels: { app: storefront } }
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
      - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: { app: storefront } } }
      containers:
      - name: shop
        resources: { requests: { cpu: 50m } }
        readinessProbe: { httpGet: { path: /, port: 8080 }, periodSeconds: 3, failureThreshold: 1 }
        livenessProbe: { httpGet: { path: /, port: 8080 }, periodSeconds: 5 }
        lifecycle: { preStop: { exec: { command: [sleep, "3"] } } }
YAML
kubectl patch deployment storefront --patch-file patch.yaml
sleep 510
kubectl rollout restart deployment storefront
sleep 970
kubectl scale deployment storefront --replicas=3
sleep 520
kubectl set env deployment storefront DOC_ROOT=www
