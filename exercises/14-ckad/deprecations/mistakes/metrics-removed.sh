# catches: rest
# message: other-target
sed -i 's/v1beta1/v1/; s/v2beta1/v2/' scene/museum.yaml
sed -i 's/backend: .*/pathType: Prefix\n        backend: { service: { name: dinosaurs, port: { number: 80 } } }/' scene/museum.yaml
sed -i '/^  metrics:/,$d' scene/museum.yaml
kubectl apply -f scene/museum.yaml
