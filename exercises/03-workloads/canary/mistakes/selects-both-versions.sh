# catches: winter
# message: mixed-versions
kubectl get deployment summer -o yaml | sed 's/summer/winter/g; /resourceVersion/d; /uid/d' | kubectl create -f -
