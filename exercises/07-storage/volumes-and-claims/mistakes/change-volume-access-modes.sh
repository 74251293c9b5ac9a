# catches: beans
# message: changed
kubectl patch pv wide -p '{"spec":{"accessModes":["ReadWriteMany"]}}'
