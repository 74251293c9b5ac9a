# catches: viola
# message: untuned
kubectl patch deployment viola -p '{"spec":{"template":{"spec":{"containers":[{"name":"tuner","$patch":"delete"}]}}}}'
