# catches: never
# message: by-luck
kubectl patch deployment archive -n press -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
