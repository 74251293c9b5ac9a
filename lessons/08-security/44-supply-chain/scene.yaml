scene:
  files: [scene/frontend.spdx.json]
  onNodes:
    control-plane: |
      printf 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- level: Metadata\n  resources:\n  - resources: [pods/exec]\n' > /etc/kubernetes/pki/audit.yaml
      sed -i 's#^    - --allow-privileged=true#&\n    - --audit-log-path=-\n    - --audit-policy-file=/etc/kubernetes/pki/audit.yaml#' /etc/kubernetes/manifests/kube-apiserver.yaml
    node-1: |
      printf "\n[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runsc]\n  runtime_type = 'io.containerd.runsc.v1'\n" >> /etc/containerd/config.toml
      systemctl restart containerd
