# catches: fix-node-1
# message: not-running
sed 's/node-1/node-3/' scene/pods.yaml | kubectl apply -f -
