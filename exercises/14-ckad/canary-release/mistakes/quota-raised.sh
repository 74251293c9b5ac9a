# catches: canary
# message: changed
kubectl patch quota pod-limit -p '{"spec":{"hard":{"pods":"20"}}}'
