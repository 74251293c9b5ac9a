sed 's/replicas: 3/replicas: 9/' scene/ice-cream.yaml | kubectl apply -f -
sed 's/vanilla/mint/g; s/replicas: 3/replicas: 1/; s/summer/winter/g; s/app: menu, /app: menu-green, /' scene/ice-cream.yaml | kubectl apply -f -
kubectl rollout status deployment winter
kubectl set selector service menu app=menu-green
sleep 10
answer back .spec.selector
