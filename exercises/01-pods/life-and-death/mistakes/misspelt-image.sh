# catches: bell-rings
# message: image-invalid
kubectl set image deployment/bell bell=ngnix:1.27
sleep 30
