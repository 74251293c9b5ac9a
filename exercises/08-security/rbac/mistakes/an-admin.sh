# catches: mia
# says: too-much
kubectl create rolebinding mia --clusterrole=admin --user=mia
