# catches: vault
# message: changed
kubectl label pod guard -n street role-
