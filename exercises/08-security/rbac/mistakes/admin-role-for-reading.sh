# catches: mia
# message: permission-extra
kubectl create rolebinding mia --clusterrole=admin --user=mia
