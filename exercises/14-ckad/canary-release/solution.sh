kubectl scale deployment storefront --replicas=6
kubectl patch deployment storefront -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":1,"maxUnavailable":0}}}}'
kubectl apply -f - <<YAML
apiVersion: apps/v1
kind: Deployment
metadata: { name: storefront-canary }
spec:
  replicas: 2
  selector: { matchLabels: { app: storefront, track: canary } }
  template:
    metadata: { labels: { app: storefront, track: canary } }
    spec:
      containers:
      - { name: web, image: "hashicorp/http-echo:1.0", args: [-text=storefront v2] }
YAML
kubectl rollout status deployment storefront-canary
