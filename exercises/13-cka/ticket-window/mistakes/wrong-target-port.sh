# catches: inside
# message: does-not-reach
kubectl create service nodeport tickets -n circus --tcp=80 --node-port=30123
sleep 5
