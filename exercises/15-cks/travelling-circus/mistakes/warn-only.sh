# catches: rules
# message: no-rules
kubectl label namespace default pod-security.kubernetes.io/warn=restricted
