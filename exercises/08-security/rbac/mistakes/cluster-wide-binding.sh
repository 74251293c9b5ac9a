# catches: pod-reader
# message: permission-extra
kubectl create clusterrolebinding mia --clusterrole=view --user=mia
