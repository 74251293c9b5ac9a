# catches: repair-node-3
# message: does-not-reach
kubectl annotate node node-3 flannel.alpha.coreos.com/public-ip=172.18.0.4 --overwrite
