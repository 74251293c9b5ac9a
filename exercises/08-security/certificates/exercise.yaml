id: security/certificates
level: do
minutes: 20
world: { nodes: 1, seed: 38 }
scene:
  apply: [scene/observatory.yaml]
  verify:
    - { command: kubectl get csr, contains: Pending }
tasks:
  stranger:
    mode: level
    check:
      object: { resource: certificatesigningrequests.certificates.k8s.io, name: window-cleaner }
      where: { "status.conditions[type=Denied].status": "True" }
      message: still-waiting
  ben:
    mode: answer
    check: { oneOf: [dec, december, "12", 12月, 十二月, 2025-12, 2025-12-01], message: other-month }
  dana:
    mode: level
    weight: 3
    check:
      all:
        - { command: kubectl --kubeconfig dana.conf auth whoami, contains: "Username    dana", message: who-is-that }
        - { command: kubectl --kubeconfig dana.conf get pods, contains: telescope, message: not-in-the-group }
        - { command: kubectl --kubeconfig dana.conf auth can-i delete pods, contains: "no", message: too-much }
