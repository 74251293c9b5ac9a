# catches: bell-rings
# message: image-invalid
kubectl set image pod -l app=bell bell=nginx:1.27
sleep 60
