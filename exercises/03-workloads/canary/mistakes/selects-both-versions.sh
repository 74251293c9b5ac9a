# catches: blue-green
# message: mixed-versions
kubectl get deployment checkout-blue -o yaml | sed 's/blue/green/g; /resourceVersion/d; /uid/d' | kubectl create -f -
