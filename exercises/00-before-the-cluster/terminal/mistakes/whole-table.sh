# catches: address
# message: not-exact
kubectl get pod inventory -o wide > address.txt
