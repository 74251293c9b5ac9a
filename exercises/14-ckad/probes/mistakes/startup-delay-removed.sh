# catches: hot
# message: command-changed
sed -i 's/sleep 30; //' scene/oven.yaml
kubectl apply -f scene/oven.yaml
