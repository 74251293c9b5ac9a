# catches: cronjob-and-hpa
# message: wrong-hpa
sed -i 's/v1beta1/v1/; s/v2beta1/v2/' scene/legacy.yaml
sed -i 's/backend: .*/pathType: Prefix\n        backend: { service: { name: catalog, port: { number: 80 } } }/' scene/legacy.yaml
sed -i '/^  metrics:/,$d' scene/legacy.yaml
kubectl apply -f scene/legacy.yaml
