# catches: counter
# message: cannot-list
kubectl create serviceaccount counter
kubectl set serviceaccount deployment counter counter
