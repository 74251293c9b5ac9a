sed -i '/replicas: 1/d; s/^        app: choir/        app: choir\n        robe: red/' scene/choir.yaml
kubectl apply -f scene/choir.yaml
sed -i 's/v1beta1/v1/' scene/poster.yaml
kubectl apply -f scene/poster.yaml
