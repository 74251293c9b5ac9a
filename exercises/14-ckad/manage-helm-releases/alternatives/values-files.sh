helm repo add charts https://charts.kubefold.example
helm get values maintenance -n web -o yaml > maintenance.yaml
helm upgrade maintenance charts/page -n web -f maintenance.yaml --wait
printf 'replicas: 2\nservice: { type: NodePort, nodePort: 30080 }\n' > docs.yaml
kubectl create namespace support
helm upgrade --install docs charts/page -n support -f docs.yaml --wait
helm uninstall preview -n web
