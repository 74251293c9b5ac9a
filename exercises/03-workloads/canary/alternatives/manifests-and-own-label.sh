sed 's/replicas: 3/replicas: 9/' scene/apps.yaml | kubectl apply -f -
sed 's/stable/canary/g; s/replicas: 3/replicas: 1/; s/blue/green/g; s/app: checkout, /app: checkout-green, /' scene/apps.yaml | kubectl apply -f -
kubectl rollout status deployment checkout-green
kubectl set selector service checkout app=checkout-green
sleep 10
answer rollback-field .spec.selector
