# catches: by-name
# message: one-address
kubectl create service clusterip hotel --tcp=80
