# catches: stranger
# says: still-waiting
kubectl certificate approve window-cleaner
