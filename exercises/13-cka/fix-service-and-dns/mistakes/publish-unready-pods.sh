# catches: endpoints
# message: not-ready
kubectl patch service catalog -n retail -p '{"spec":{"selector":{"app":"catalog"},"publishNotReadyAddresses":true}}'
