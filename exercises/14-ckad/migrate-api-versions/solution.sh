sed -i 's/v1beta1/v1/; s/v2beta1/v2/' scene/legacy.yaml
sed -i 's/backend: .*/pathType: Prefix\n        backend: { service: { name: catalog, port: { number: 80 } } }/' scene/legacy.yaml
sed -i 's/targetAverageUtilization: 70/target: { type: Utilization, averageUtilization: 70 }/' scene/legacy.yaml
kubectl apply -f scene/legacy.yaml
