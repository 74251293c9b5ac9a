# catches: yacht
# message: one-at-sea
kubectl scale deployment yacht --replicas=3
