kubectl scale deployment vanilla --replicas=9
kubectl get deployment vanilla -o yaml | sed 's/vanilla/mint/g; s/replicas: 9/replicas: 1/; /resourceVersion/d; /uid/d' | kubectl create -f -
kubectl patch service menu -p '{"spec":{"selector":{"season":"summer"}}}'
kubectl get deployment summer -o yaml | sed 's/summer/winter/g; /resourceVersion/d; /uid/d' | kubectl create -f -
kubectl rollout status deployment winter
kubectl patch service menu -p '{"spec":{"selector":{"season":"winter"}}}'
answer back selector
