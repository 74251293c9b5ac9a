# catches: headless-service
# message: not-headless
kubectl create service clusterip media --tcp=80
