# catches: preempt
# message: by-hand
kubectl scale deployment recommendations --replicas=5
