# catches: cluster-ip
# message: wrong-target-port
kubectl create service nodeport reservations -n booking --tcp=80 --node-port=30123
