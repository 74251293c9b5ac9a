# catches: canary
# message: stable-count
kubectl get deployment search-stable -o yaml | sed 's/stable/canary/g; s/replicas: 3/replicas: 1/; /resourceVersion/d; /uid/d' | kubectl create -f -
