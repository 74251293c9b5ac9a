# catches: dedicated-account
# message: permission-extra
kubectl create serviceaccount pod-monitor
kubectl create rolebinding pod-monitor --clusterrole=edit --serviceaccount=default:pod-monitor
kubectl set serviceaccount deployment pod-monitor pod-monitor
kubectl delete rolebinding default-edit
