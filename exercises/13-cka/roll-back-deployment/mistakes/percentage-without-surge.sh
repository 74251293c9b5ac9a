# catches: min-available
# message: too-few-available
kubectl patch deployment checkout -n shop -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":"25%"}}}}'
