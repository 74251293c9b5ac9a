helm repo add town https://charts.kubefold.example
helm upgrade notice town/page -n town --reset-then-reuse-values --wait
helm install market town/page -n square --create-namespace --set replicas=2,service.type=NodePort,service.nodePort=30080 --wait
helm uninstall rumour -n town
