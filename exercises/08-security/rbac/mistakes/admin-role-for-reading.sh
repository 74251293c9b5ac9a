# catches: mia
# message: not-read-only
kubectl create rolebinding mia --clusterrole=admin --user=mia
