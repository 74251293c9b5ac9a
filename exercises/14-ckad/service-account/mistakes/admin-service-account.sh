# catches: catalogue
# message: too-mighty
kubectl set serviceaccount deployment catalogue director -n library
kubectl rollout status deployment catalogue -n library
