# catches: stranger
# message: still-waiting
kubectl certificate approve window-cleaner
