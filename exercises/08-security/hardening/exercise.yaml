id: security/hardening
level: fix
minutes: 30
world: { controlPlanes: 1, nodes: 1, seed: 43 }
scene:
  apply: [scene/harbour.yaml]
  onNodes:
    control-plane: |
      printf 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- level: RequestResponse\n  resources:\n  - resources: [secrets, configmaps]\n' > /etc/kubernetes/pki/audit.yaml
      sed -i 's#^    - --allow-privileged=true#&\n    - --audit-log-path=-\n    - --audit-policy-file=/etc/kubernetes/pki/audit.yaml#' /etc/kubernetes/manifests/kube-apiserver.yaml
  typed: >-
    curl -sk -X DELETE -H "Authorization: Bearer $(kubectl create token seagull)"
    https://172.18.0.2:6443/api/v1/namespaces/default/configmaps/tide-table
  holds:
    - { absent: { resource: configmaps, name: tide-table } }
tasks:
  who:
    mode: answer
    check: { oneOf: ["system:serviceaccount:default:seagull", seagull], says: look-closer }
  fresh:
    mode: eventually
    weight: 2
    within: 1
    when: kubectl create secret generic fresh --from-literal=word=neptune
    check: { typed: sh scene/etcd.sh get /registry/secrets/default/fresh, shows: "k8s:enc:", says: open }
  old:
    mode: level
    needs: [fresh]
    check: { typed: sh scene/etcd.sh get /registry/secrets/default/safe, shows: "k8s:enc:", says: still-open }
  discreet:
    mode: eventually
    weight: 2
    within: 1
    when: kubectl create secret generic fresh --from-literal=word=neptune
    check:
      all:
        - { typed: 'kubectl logs -n kube-system kube-apiserver-control-plane | grep fresh', shows: '"verb":"create"', says: silent }
        - { typed: 'kubectl logs -n kube-system kube-apiserver-control-plane | grep fresh', shows: bmVwdHVuZQ==, not: true, says: chatty }
