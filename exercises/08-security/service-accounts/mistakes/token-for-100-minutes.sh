# catches: short-lived-token
# message: wrong-lifetime
kubectl create serviceaccount pod-monitor
kubectl create rolebinding pod-monitor --clusterrole=view --serviceaccount=default:pod-monitor
kubectl set serviceaccount deployment pod-monitor pod-monitor
kubectl create token pod-monitor --duration=100m > token.txt
