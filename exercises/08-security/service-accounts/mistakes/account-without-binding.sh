# catches: dedicated-account
# message: cannot-list
kubectl create serviceaccount pod-monitor
kubectl set serviceaccount deployment pod-monitor pod-monitor
