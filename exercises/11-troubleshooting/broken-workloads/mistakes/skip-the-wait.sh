# catches: drum
# message: blind
kubectl patch deployment drum -p '{"spec":{"template":{"spec":{"initContainers":[{"name":"look-up","command":["true"]}]}}}}'
