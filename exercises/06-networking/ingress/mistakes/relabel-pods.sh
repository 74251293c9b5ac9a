# catches: nobody-there
# message: relabelled
kubectl label pods -l app=news app=newspaper --overwrite
