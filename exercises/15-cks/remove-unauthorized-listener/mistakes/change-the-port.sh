# catches: remove
# message: still-defined
ssh node-1 sed -i s/8099/8100/ /etc/kubernetes/manifests/debug-server.yaml
