# catches: drawing
# message: hung-already
helm install bells scene/bells -n tower --create-namespace --set bells=2,noon=12 --wait
helm template storm scene/bells --set bells=5 > storm.yaml
helm install storm scene/bells -n tower
