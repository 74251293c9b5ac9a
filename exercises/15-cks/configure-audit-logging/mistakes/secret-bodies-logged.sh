# catches: secrets
# message: bodies-logged
printf 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- { level: Request, resources: [{ resources: [secrets] }] }\n- { level: Metadata, verbs: [delete], resources: [{ resources: [configmaps] }] }\n' | ssh control-plane 'cat > /etc/kubernetes/pki/audit.yaml'
ssh control-plane "sed -i 's#^    - --allow-privileged=true#&\n    - --audit-log-path=-\n    - --audit-policy-file=/etc/kubernetes/pki/audit.yaml#' /etc/kubernetes/manifests/kube-apiserver.yaml"
