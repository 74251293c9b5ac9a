# catches: add-label
# message: not-in-template
sed -i '/replicas: 1/d' scene/checkout.yaml
kubectl apply -f scene/checkout.yaml
sleep 40
kubectl label pods -l app=checkout team=payments
