# catches: list
# message: strangers
kubectl get pods -o wide > node-2.txt
