# catches: canary
# message: only-canary
kubectl get deployment search-stable -o yaml | sed 's/stable/canary/g; s/replicas: 3/replicas: 1/; /resourceVersion/d; /uid/d' | kubectl create -f -
kubectl scale deployment search-stable --replicas=9
kubectl set selector service search track=canary
