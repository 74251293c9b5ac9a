# catches: till
# message: till-port
kubectl expose deployment cart --name=till --port=8080
sleep 5
