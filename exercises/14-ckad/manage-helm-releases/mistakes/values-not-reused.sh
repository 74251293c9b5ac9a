# catches: upgrade
# message: values-lost
helm repo add charts https://charts.kubefold.example
helm upgrade maintenance charts/page -n web --set title=Maintenance --wait
