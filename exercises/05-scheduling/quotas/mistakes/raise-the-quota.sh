# catches: default-requests
# message: quota-changed
kubectl patch resourcequota compute -p '{"spec":{"hard":{"requests.cpu":"4"}}}'
