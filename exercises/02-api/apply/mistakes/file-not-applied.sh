# catches: release-replicas
# message: scaled-down
sed -i '/replicas: 1/d' scene/checkout.yaml
