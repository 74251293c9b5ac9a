# catches: scale-up
# message: too-strict
cp scene/edge-triggered.yaml controller.yaml
