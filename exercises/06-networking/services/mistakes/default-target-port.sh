# catches: till
# message: wrong-target-port
kubectl expose deployment cart --name=till --port=8080
