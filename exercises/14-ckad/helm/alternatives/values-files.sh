helm repo add charts https://charts.kubefold.example
helm get values notice -n town -o yaml > notice.yaml
helm upgrade notice charts/page -n town -f notice.yaml --wait
printf 'replicas: 2\nservice: { type: NodePort, nodePort: 30080 }\n' > market.yaml
kubectl create namespace square
helm upgrade --install market charts/page -n square -f market.yaml --wait
helm uninstall rumour -n town
