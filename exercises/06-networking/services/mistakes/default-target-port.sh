# catches: second-service
# message: wrong-target-port
kubectl expose deployment cart --name=cart-api --port=8080
