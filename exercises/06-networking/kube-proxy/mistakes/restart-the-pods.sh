# catches: sticky
# message: always-the-same
kubectl rollout restart deployment dentist
