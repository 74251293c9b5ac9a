# catches: mint
# message: stable-count
kubectl get deployment vanilla -o yaml | sed 's/vanilla/mint/g; s/replicas: 3/replicas: 1/; /resourceVersion/d; /uid/d' | kubectl create -f -
