id: security/certificates
level: do
minutes: 20
world: { nodes: 1, seed: 38 }
scene:
  apply: [scene/observatory.yaml]
  holds:
    - { typed: kubectl get csr, shows: Pending }
tasks:
  stranger:
    mode: level
    check:
      object: { resource: certificatesigningrequests.certificates.k8s.io, name: window-cleaner }
      where: { "status.conditions[type=Denied].status": "True" }
      says: still-waiting
  ben:
    mode: answer
    check: { oneOf: [dec, december, "12", 12月, 十二月, 2025-12, 2025-12-01], says: other-month }
  dana:
    mode: level
    weight: 3
    check:
      all:
        - { typed: kubectl --kubeconfig dana.conf auth whoami, shows: "Username    dana", says: who-is-that }
        - { typed: kubectl --kubeconfig dana.conf get pods, shows: telescope, says: not-in-the-group }
        - { typed: kubectl --kubeconfig dana.conf auth can-i delete pods, shows: "no", says: too-much }
