# catches: release
# message: not-two
helm install bells scene/bells -n tower --create-namespace --wait
