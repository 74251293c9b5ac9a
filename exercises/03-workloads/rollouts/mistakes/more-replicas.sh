# catches: never-silent
# message: changed
kubectl scale deployment radio --replicas=8
