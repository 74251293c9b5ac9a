# catches: shelf
# message: not-ready
kubectl patch service shelf -n station -p '{"spec":{"selector":{"app":"shelf"},"publishNotReadyAddresses":true}}'
