# catches: encrypt-existing
# message: not-rewritten
cat scene/encryption.yaml | ssh control-plane 'cat > /etc/kubernetes/pki/encryption.yaml'
sh scene/flag.sh encryption-provider-config=/etc/kubernetes/pki/encryption.yaml
