kubectl get deployment worker -o json | jq '.spec.template.spec.containers[0].securityContext = {"runAsNonRoot":true,"runAsUser":65534,"allowPrivilegeEscalation":false,"seccompProfile":{"type":"RuntimeDefault"},"capabilities":{"drop":["ALL"]}}' | kubectl replace -f -
kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
