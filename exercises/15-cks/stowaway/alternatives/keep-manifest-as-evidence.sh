ssh node-1 mv /etc/kubernetes/manifests/stowaway.yaml /root/
