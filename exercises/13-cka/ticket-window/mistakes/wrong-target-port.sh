# catches: inside
# message: wrong-target-port
kubectl create service nodeport tickets -n circus --tcp=80 --node-port=30123
