# catches: always-three
# message: too-few-boats
kubectl patch deployment ferry -n bay -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":"25%"}}}}'
