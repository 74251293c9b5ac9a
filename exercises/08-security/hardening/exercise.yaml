id: security/hardening
level: fix
minutes: 30
world: { controlPlanes: 1, nodes: 1, seed: 43 }
scene:
  apply: [scene/harbour.yaml]
  files: [scene/encryption.yaml, scene/etcd.sh, scene/flag.sh]
  onNodes:
    control-plane: |
      printf 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- level: RequestResponse\n  resources:\n  - resources: [secrets, configmaps]\n' > /etc/kubernetes/pki/audit.yaml
      sed -i 's#^    - --allow-privileged=true#&\n    - --audit-log-path=-\n    - --audit-policy-file=/etc/kubernetes/pki/audit.yaml#' /etc/kubernetes/manifests/kube-apiserver.yaml
  command: >-
    curl -sk -X DELETE -H "Authorization: Bearer $(kubectl create token seagull)"
    https://172.18.0.2:6443/api/v1/namespaces/default/configmaps/tide-table
  verify:
    - { absent: { resource: configmaps, name: tide-table } }
protect: true
tasks:
  who:
    mode: answer
    check: { oneOf: ["system:serviceaccount:default:seagull", "default:seagull", default/seagull, seagull], message: wrong-user }
  fresh:
    mode: eventually
    weight: 2
    within: 1
    when: kubectl create secret generic graded-secret --from-literal=word=neptune
    check: { command: sh scene/etcd.sh get /registry/secrets/default/graded-secret, contains: "k8s:enc:", message: not-encrypted }
  old:
    keep:
      - { object: { resource: secrets, name: safe }, paths: [data], replaceable: true }
    mode: level
    needs: [fresh]
    check: { command: sh scene/etcd.sh get /registry/secrets/default/safe, contains: "k8s:enc:", message: not-rewritten }
  discreet:
    mode: eventually
    weight: 2
    within: 1
    when: kubectl create secret generic graded-secret --from-literal=word=neptune
    check:
      all:
        - { command: 'kubectl logs -n kube-system kube-apiserver-control-plane | grep graded-secret', contains: '"verb":"create"', message: not-audited }
        - { command: 'kubectl logs -n kube-system kube-apiserver-control-plane | grep graded-secret', contains: bmVwdHVuZQ==, not: true, message: contents-logged }
  benchmark:
    mode: level
    check:
      command: kubectl get pod -n kube-system kube-apiserver-control-plane -o json | jq -r '.spec.containers[0] | .command[], .args[]?' | grep -e --profiling | tail -n 1
      contains: --profiling=false
      message: profiling-enabled
  apparmor:
    mode: level
    check:
      command: >-
        kubectl create --dry-run=client -f confined.yaml -o json |
        jq -r 'select(.kind == "Pod" and (.spec.containers | length) == 1) | .spec | .containers[0].securityContext.appArmorProfile // .securityContext.appArmorProfile | "\(.type)/\(.localhostProfile)."'
      contains: Localhost/k8s-deny-write.
      message: no-profile
