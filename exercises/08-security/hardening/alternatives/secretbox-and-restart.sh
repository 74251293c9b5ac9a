answer who-deleted system:serviceaccount:default:ci-deployer
sed 's/aescbc/secretbox/; s/\[secrets\]/[configmaps]/' scene/encryption.yaml | ssh control-plane 'cat > /etc/kubernetes/pki/keys.yaml'
sh scene/flag.sh encryption-provider-config=/etc/kubernetes/pki/keys.yaml
sh scene/flag.sh profiling=false
sleep 40
ssh control-plane "sed -i 's/configmaps/configmaps, secrets/' /etc/kubernetes/pki/keys.yaml"
ssh control-plane "sed -i 's/^rules:/&\n- { level: Metadata, resources: [{ resources: [secrets] }] }/' /etc/kubernetes/pki/audit.yaml"
ssh control-plane mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/
sleep 30
ssh control-plane mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/
sleep 40
kubectl annotate secret db-credentials rewritten=true
kubectl run confined --image=nginx:1.27 --dry-run=client -o json | jq '.spec.containers[0].securityContext.appArmorProfile = {"type":"Localhost","localhostProfile":"k8s-deny-write"}' > confined.yaml
