# catches: address
# message: not-exact
kubectl get pod eel -o wide > address.txt
