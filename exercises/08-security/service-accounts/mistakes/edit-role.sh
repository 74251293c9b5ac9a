# catches: counter
# message: permission-extra
kubectl create serviceaccount counter
kubectl create rolebinding counter --clusterrole=edit --serviceaccount=default:counter
kubectl set serviceaccount deployment counter counter
kubectl delete rolebinding now-it-works
