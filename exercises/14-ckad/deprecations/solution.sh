sed -i 's/v1beta1/v1/; s/v2beta1/v2/' scene/museum.yaml
sed -i 's/backend: .*/pathType: Prefix\n        backend: { service: { name: dinosaurs, port: { number: 80 } } }/' scene/museum.yaml
sed -i 's/targetAverageUtilization: 70/target: { type: Utilization, averageUtilization: 70 }/' scene/museum.yaml
kubectl apply -f scene/museum.yaml
