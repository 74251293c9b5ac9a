# catches: mia
# message: cluster-wide
kubectl create clusterrolebinding mia --clusterrole=view --user=mia
