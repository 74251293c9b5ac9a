kubectl scale deployment search-stable --replicas=9
kubectl get deployment search-stable -o yaml | sed 's/stable/canary/g; s/replicas: 9/replicas: 1/; /resourceVersion/d; /uid/d' | kubectl create -f -
kubectl patch service checkout -p '{"spec":{"selector":{"slot":"blue"}}}'
kubectl get deployment checkout-blue -o yaml | sed 's/blue/green/g; /resourceVersion/d; /uid/d' | kubectl create -f -
kubectl rollout status deployment checkout-green
kubectl patch service checkout -p '{"spec":{"selector":{"slot":"green"}}}'
answer rollback-field selector
