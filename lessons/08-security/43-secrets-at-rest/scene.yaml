scene:
  files: [scene/etcd.sh, scene/flag.sh]
  onNodes:
    control-plane: |
      printf 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- level: RequestResponse\n  resources:\n  - resources: [secrets, configmaps]\n' > /etc/kubernetes/pki/audit.yaml
      sed -i 's#^    - --allow-privileged=true#&\n    - --audit-log-path=-\n    - --audit-policy-file=/etc/kubernetes/pki/audit.yaml#' /etc/kubernetes/manifests/kube-apiserver.yaml
