# catches: deployment
# message: not-ready
kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
