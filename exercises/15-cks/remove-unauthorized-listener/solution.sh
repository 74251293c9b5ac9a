ssh node-1 ss -tlnp
ssh node-1 grep -r 8099 /etc/kubernetes/manifests
ssh node-1 rm /etc/kubernetes/manifests/debug-server.yaml
