# catches: logbook
# message: writable-root
kubectl patch deployment logbook -p '{"spec":{"template":{"spec":{"securityContext":{"runAsNonRoot":true,"runAsUser":1000,"seccompProfile":{"type":"RuntimeDefault"}},"volumes":[{"name":"book","emptyDir":{}}],"containers":[{"name":"pen","securityContext":{"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]}},"volumeMounts":[{"name":"book","mountPath":"/log"}]}]}}}}'
