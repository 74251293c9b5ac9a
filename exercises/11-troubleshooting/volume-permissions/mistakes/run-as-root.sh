# catches: queue
# message: wrong-user
kubectl patch deployment queue -p '{"spec":{"template":{"spec":{"securityContext":{"runAsUser":0,"runAsNonRoot":false}}}}}'
