# catches: list
# message: other-pods
kubectl get pods -o wide > node-2.txt
