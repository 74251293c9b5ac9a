# catches: counters
# message: queues
kubectl create poddisruptionbudget check-in --selector=name=check-in --min-available=2
