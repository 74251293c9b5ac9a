# catches: read-only-root
# message: writable-root
kubectl patch deployment audit-logger -p '{"spec":{"template":{"spec":{"securityContext":{"runAsNonRoot":true,"runAsUser":1000,"seccompProfile":{"type":"RuntimeDefault"}},"volumes":[{"name":"log","emptyDir":{}}],"containers":[{"name":"logger","securityContext":{"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]}},"volumeMounts":[{"name":"log","mountPath":"/log"}]}]}}}}'
