id: troubleshooting/expired-certificates
level: fix
minutes: 15
world: { controlPlanes: 1, nodes: 2, seed: 59 }
scene:
  apply: [scene/shop.yaml]
  elapsedDays: 367
  verify:
    - { command: kubectl get nodes, contains: certificate has expired }
protect: true
tasks:
  renew:
    mode: level
    check:
      all:
        - { command: ssh control-plane kubeadm certs check-expiration, contains: RESIDUAL TIME }
        - { command: ssh control-plane kubeadm certs check-expiration, contains: <invalid>, not: true, message: still-expired }
        - { command: ssh control-plane kubeadm certs check-expiration, contains: MISSING, not: true, message: missing }
  access:
    keep:
      - { object: { resource: deployments.apps, name: shop } }
    mode: level
    needs: [renew]
    check: { command: kubectl auth can-i delete nodes, contains: "yes", message: no-access }
  components:
    mode: eventually
    needs: [access]
    weight: 2
    within: 60
    when: kubectl -n default create deployment grader-test --image=nginx:1.27
    check:
      all:
        - { object: { resource: pods, labels: { app: grader-test } }, message: no-pods }
        - { object: { resource: pods, labels: { app: grader-test } }, where: { spec.nodeName: present }, message: not-scheduled }
