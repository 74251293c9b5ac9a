# catches: on-loan
# message: too-many
kubectl label pods --all loan=yes
