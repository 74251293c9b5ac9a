# catches: cleanup
# message: too-strict
cp scene/operator.yaml operator.yaml
