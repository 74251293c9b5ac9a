# catches: release
# says: not-two
helm install bells scene/bells -n tower --create-namespace --wait
