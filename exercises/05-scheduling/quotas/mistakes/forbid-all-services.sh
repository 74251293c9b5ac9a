# catches: toll
# message: free-one-refused
kubectl patch resourcequota square -p '{"spec":{"hard":{"services":"0"}}}'
