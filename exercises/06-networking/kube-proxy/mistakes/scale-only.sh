# catches: source-address
# message: address-not-preserved
kubectl scale deployment booking --replicas=6
