# catches: mint
# message: only-canary
kubectl get deployment vanilla -o yaml | sed 's/vanilla/mint/g; s/replicas: 3/replicas: 1/; /resourceVersion/d; /uid/d' | kubectl create -f -
kubectl scale deployment vanilla --replicas=9
kubectl set selector service cone taste=mint
