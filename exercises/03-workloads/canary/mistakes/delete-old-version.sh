# catches: winter
# message: old-version-changed
kubectl get deployment summer -o yaml | sed 's/summer/winter/g; /resourceVersion/d; /uid/d' | kubectl create -f -
kubectl delete deployment summer
