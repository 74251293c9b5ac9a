ssh node-1 rm /etc/kubernetes/manifests/stowaway.yaml
sleep 5
