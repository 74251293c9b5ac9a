# catches: inspector
# message: wrong-lifetime
kubectl create serviceaccount counter
kubectl create rolebinding counter --clusterrole=view --serviceaccount=default:counter
kubectl set serviceaccount deployment counter counter
kubectl create token counter --duration=100m > inspector.txt
