# catches: blue-green
# message: old-version-changed
kubectl patch deployment checkout-blue -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","args":["-text=checkout green"]}]}}}}'
