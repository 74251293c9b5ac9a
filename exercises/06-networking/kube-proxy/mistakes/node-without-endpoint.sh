# catches: origin
# message: closed-door
kubectl patch service dentist -p '{"spec":{"externalTrafficPolicy":"Local"}}'
