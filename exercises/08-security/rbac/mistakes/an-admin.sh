# catches: mia
# message: too-much
kubectl create rolebinding mia --clusterrole=admin --user=mia
