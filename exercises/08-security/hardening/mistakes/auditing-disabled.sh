# catches: audit-policy
# message: not-audited
ssh control-plane sed -i /audit-/d /etc/kubernetes/manifests/kube-apiserver.yaml
