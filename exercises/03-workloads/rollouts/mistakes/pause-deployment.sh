# catches: never-silent
# message: paused
kubectl rollout pause deployment/radio
