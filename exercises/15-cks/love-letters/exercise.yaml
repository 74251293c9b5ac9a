id: cks/love-letters
level: exam
minutes: 6
exam: { domain: cluster, points: 7, lesson: networking/ingress }
world: { nodes: 1, seed: 2, addOns: [ingress-controller] }
scene:
  apply: [scene/namespace.yaml, scene/letters.yaml]
  verify:
    - { request: "http://letters.example/", contains: my dearest }
tasks:
  sealed:
    mode: level
    weight: 3
    check: { request: "https://letters.example/", contains: my dearest }
  key:
    mode: level
    check:
      object: { resource: secrets, namespace: post, name: wax }
      where: { type: kubernetes.io/tls }
