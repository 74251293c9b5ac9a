# catches: checkout
# message: init-container-changed
kubectl patch deployment checkout -p '{"spec":{"template":{"spec":{"initContainers":[{"name":"wait-for-inventory","command":["true"]}]}}}}'
