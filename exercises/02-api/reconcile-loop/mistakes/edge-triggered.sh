# catches: fewer
# message: too-strict
cp scene/keeper.yaml keeper.yaml
