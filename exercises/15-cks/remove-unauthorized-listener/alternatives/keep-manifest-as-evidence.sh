ssh node-1 mv /etc/kubernetes/manifests/debug-server.yaml /root/
