# catches: newer
# message: words-lost
helm repo add town https://charts.kubefold.example
helm upgrade notice town/page -n town --set title=Notice --wait
