# catches: counter
# message: cannot-count
kubectl create serviceaccount counter
kubectl set serviceaccount deployment counter counter
sleep 15
