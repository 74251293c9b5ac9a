# catches: budget
# message: budget-missing
kubectl create poddisruptionbudget checkout --selector=name=checkout --min-available=2
