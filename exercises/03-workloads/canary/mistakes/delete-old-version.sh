# catches: blue-green
# message: old-version-changed
kubectl get deployment checkout-blue -o yaml | sed 's/blue/green/g; /resourceVersion/d; /uid/d' | kubectl create -f -
kubectl delete deployment checkout-blue
