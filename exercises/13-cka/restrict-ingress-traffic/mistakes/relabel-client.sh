# catches: ledger
# message: changed
kubectl label pod billing -n marketing role-
