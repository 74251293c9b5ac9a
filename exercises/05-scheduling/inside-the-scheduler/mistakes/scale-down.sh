# catches: anti-affinity
# message: not-four
kubectl scale deployment frontend --replicas=3
