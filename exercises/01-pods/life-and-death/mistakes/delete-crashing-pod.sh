# catches: set-variable
# message: variable-missing
kubectl delete pod -l app=mailer
