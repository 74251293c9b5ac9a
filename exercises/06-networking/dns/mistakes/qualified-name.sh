# catches: cluster-dns
# message: command-changed
sed -i 's|http://catalog |http://catalog.shop.svc.cluster.local |' scene/clients.yaml
kubectl apply -f scene/clients.yaml
