kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
harden() { kubectl get deployment $1 -o json | jq --argjson dirs "$2" '.spec.template.spec |= (.volumes = [$dirs | keys[] | {name: ., emptyDir: {}}] | .containers[0] += {volumeMounts: [$dirs | to_entries[] | {name: .key, mountPath: .value}], securityContext: {runAsNonRoot: true, runAsUser: 101, seccompProfile: {type: "RuntimeDefault"}, allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: ["ALL"]}}})' | kubectl replace -f -; }
harden metrics-agent '{}'
harden audit-logger '{"log": "/log"}'
harden web '{"cache": "/var/cache/nginx", "run": "/run"}'
