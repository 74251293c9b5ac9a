# catches: powers
# message: capable
kubectl patch deployment beehive -p '{"spec":{"template":{"spec":{"securityContext":{"seccompProfile":{"type":"RuntimeDefault"}},"containers":[{"name":"main","securityContext":{"capabilities":{"drop":["NET_RAW"]}}}]}}}}'
