# catches: choose-account
# message: wrong-account
kubectl set serviceaccount deployment config-sync deployer -n platform
kubectl rollout status deployment config-sync -n platform
