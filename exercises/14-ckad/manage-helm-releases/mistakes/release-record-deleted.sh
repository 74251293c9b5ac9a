# catches: uninstall
# message: still-installed
kubectl delete secret -n web -l owner=helm,name=preview
