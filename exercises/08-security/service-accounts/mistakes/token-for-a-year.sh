# catches: short-lived-token
# message: wrong-lifetime
kubectl create serviceaccount pod-monitor
kubectl create role pod-lister --verb=list --resource=pods
kubectl create rolebinding pod-monitor --role=pod-lister --serviceaccount=default:pod-monitor
kubectl set serviceaccount deployment pod-monitor pod-monitor
kubectl create token pod-monitor --duration=8760h > token.txt
