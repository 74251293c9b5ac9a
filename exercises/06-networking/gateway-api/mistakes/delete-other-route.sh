# catches: let-in
# message: destroyed
kubectl delete httproute pickpocket -n alley
