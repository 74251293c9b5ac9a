# catches: pod-reader
# message: permission-extra
kubectl create rolebinding mia --clusterrole=admin --user=mia
