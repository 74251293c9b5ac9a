# catches: fix-503
# message: relabelled
kubectl label pods -l app=blog app=weblog --overwrite
