helm repo add charts https://charts.kubefold.example
helm upgrade maintenance charts/page -n web --reset-then-reuse-values --wait
helm install docs charts/page -n support --create-namespace --set replicas=2,service.type=NodePort,service.nodePort=30080 --wait
helm uninstall preview -n web
