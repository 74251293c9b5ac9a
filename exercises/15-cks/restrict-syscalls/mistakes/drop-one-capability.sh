# catches: capabilities
# message: has-capabilities
kubectl patch deployment thumbnailer -p '{"spec":{"template":{"spec":{"securityContext":{"seccompProfile":{"type":"RuntimeDefault"}},"containers":[{"name":"main","securityContext":{"capabilities":{"drop":["NET_RAW"]}}}]}}}}'
