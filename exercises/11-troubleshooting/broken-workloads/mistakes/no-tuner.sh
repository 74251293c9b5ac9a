# catches: viola
# says: untuned
kubectl patch deployment viola -p '{"spec":{"template":{"spec":{"containers":[{"name":"tuner","$patch":"delete"}]}}}}'
sleep 10
