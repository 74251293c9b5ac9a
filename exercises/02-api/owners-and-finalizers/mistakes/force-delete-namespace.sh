# catches: cellar-gone
# message: cellar-there
kubectl delete namespace cellar --force --grace-period=0 --wait=false
sleep 30
