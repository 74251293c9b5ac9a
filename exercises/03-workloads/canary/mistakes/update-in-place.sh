# catches: winter
# message: old-version-changed
kubectl patch deployment summer -p '{"spec":{"template":{"spec":{"containers":[{"name":"board","args":["-text=winter menu"]}]}}}}'
