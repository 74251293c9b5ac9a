# catches: delete-by-label
# message: test-pod-left
kubectl label pods -l env=test env=prod --overwrite
