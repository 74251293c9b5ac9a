# catches: yacht
# message: one-at-sea
kubectl scale deployment yacht --replicas=3
sleep 10
