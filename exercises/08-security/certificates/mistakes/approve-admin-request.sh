# catches: stranger
# message: not-denied
kubectl certificate approve window-cleaner
