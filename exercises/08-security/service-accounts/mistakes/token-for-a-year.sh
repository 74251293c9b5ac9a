# catches: inspector
# message: wrong-lifetime
kubectl create serviceaccount counter
kubectl create role counts --verb=list --resource=pods
kubectl create rolebinding counter --role=counts --serviceaccount=default:counter
kubectl set serviceaccount deployment counter counter
kubectl create token counter --duration=8760h > inspector.txt
