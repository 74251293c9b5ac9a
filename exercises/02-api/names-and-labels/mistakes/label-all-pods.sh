# catches: add-label
# message: too-many
kubectl label pods --all monitored=yes
