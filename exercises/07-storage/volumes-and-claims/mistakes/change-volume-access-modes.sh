# catches: bind-claim
# message: changed
kubectl patch pv pv-large -p '{"spec":{"accessModes":["ReadWriteMany"]}}'
