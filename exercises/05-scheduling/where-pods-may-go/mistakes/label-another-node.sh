# catches: paintings
# message: still-waiting
kubectl label node node-1 light=dim
