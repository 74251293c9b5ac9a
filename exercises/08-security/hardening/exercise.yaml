id: security/hardening
level: fix
minutes: 15
world: { controlPlanes: 1, nodes: 1, seed: 43 }
scene:
  apply: [shop/db.yaml, shop/web.yaml, shop/web-service.yaml, scene/setup.yaml]
  files: [scene/encryption.yaml, scene/etcd.sh, scene/flag.sh, scene/restart.sh]
protect: true
tasks:
  encrypt-new:
    mode: eventually
    weight: 2
    within: 1
    when: kubectl create secret generic graded-secret --from-literal=password=neptune
    check:
      all:
        - { command: sh scene/etcd.sh get /registry/secrets/default/graded-secret, contains: "k8s:enc:", message: not-encrypted }
        - { command: kubectl get secrets -A -o name, contains: secret/graded-secret, message: unreadable }
        - command: kubectl get pod -n kube-system kube-apiserver-control-plane -o json | jq -c '.spec.containers[0] | .command + .args | join("=") + "="'
          contains: --encryption-provider-config=/etc/kubernetes/pki/encryption.yaml=
          message: wrong-path
  encrypt-existing:
    keep:
      - { object: { resource: secrets, name: db-credentials }, paths: [data], replaceable: true }
      - { object: { resource: secrets, namespace: billing, name: payment }, paths: [data], replaceable: true }
    needs: [encrypt-new]
    check:
      all:
        - { command: sh scene/etcd.sh get /registry/secrets/default/db-credentials, contains: "k8s:enc:", message: not-rewritten }
        - { command: sh scene/etcd.sh get /registry/secrets/billing/payment, contains: "k8s:enc:", message: not-rewritten }
  key-file:
    mode: eventually
    within: 70
    needs: [encrypt-new]
    when: >-
      ssh control-plane mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/;
      sleep 30;
      ssh control-plane mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/
    check:
      all:
        - { command: "ssh control-plane stat -c %A:%U /etc/kubernetes/pki/encryption.yaml", contains: "------:root", message: key-exposed }
        - { command: kubectl get secrets -A -o name, contains: secret/payment, message: key-lost }
