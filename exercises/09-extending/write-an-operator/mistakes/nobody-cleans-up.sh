# catches: closes
# says: too-strict
cp scene/operator.yaml operator.yaml
