# catches: cluster-ip
# message: wrong-backend
kubectl create service clusterip reservations -n booking --tcp=80
kubectl set selector service reservations -n booking app=cache
