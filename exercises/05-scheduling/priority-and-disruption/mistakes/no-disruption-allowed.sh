# catches: repair
# message: drain-blocked
kubectl create poddisruptionbudget check-in --selector=app=check-in --min-available=3
sleep 5
kubectl drain node-2 --ignore-daemonsets --timeout=30s
