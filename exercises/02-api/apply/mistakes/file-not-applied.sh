# catches: singers
# message: scaled-down
sed -i '/replicas: 1/d' scene/choir.yaml
