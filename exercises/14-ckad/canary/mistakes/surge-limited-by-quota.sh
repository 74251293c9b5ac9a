# catches: gently
# message: surge-too-high
kubectl scale deployment kiosk --replicas=6
kubectl patch deployment kiosk -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":3,"maxUnavailable":0}}}}'
kubectl apply -f - <<YAML
apiVersion: apps/v1
kind: Deployment
metadata: { name: kiosk-evening }
spec:
  replicas: 2
  selector: { matchLabels: { app: kiosk, paper: evening } }
  template:
    metadata: { labels: { app: kiosk, paper: evening } }
    spec:
      containers:
      - { name: paper, image: "hashicorp/http-echo:1.0", args: [-text=the evening paper] }
YAML
kubectl rollout status deployment kiosk-evening
