answer who seagull
cat scene/encryption.yaml | ssh control-plane 'cat > /etc/kubernetes/pki/encryption.yaml'
ssh control-plane sed -i s/RequestResponse/Metadata/ /etc/kubernetes/pki/audit.yaml
sh scene/flag.sh encryption-provider-config=/etc/kubernetes/pki/encryption.yaml
sleep 40
kubectl get secrets -o json | kubectl replace -f -
