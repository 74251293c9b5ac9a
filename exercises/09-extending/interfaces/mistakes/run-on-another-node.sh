# catches: house-1
# message: not-running
sed 's/node-1/node-3/' scene/plan.yaml | kubectl apply -f -
