# catches: start
# message: command-changed
sed -i 's/sleep 30; //' scene/catalog.yaml
kubectl apply -f scene/catalog.yaml
