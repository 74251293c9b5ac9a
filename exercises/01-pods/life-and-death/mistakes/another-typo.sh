# catches: bell-rings
# message: bell-silent
kubectl set image deployment/bell bell=ngnix:1.27
sleep 30
