# catches: acrobat
# message: not-on-stage
kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
