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
    keep:
      - object: { resource: ingresses.networking.k8s.io, namespace: post, name: letters }
        paths: ["spec.rules[0].host", "spec.rules[0].http.paths[0].path", "spec.rules[0].http.paths[0].backend.service.name"]
        replaceable: true
    check: { request: "https://letters.example/", contains: my dearest }
  key:
    mode: level
    check:
      all:
        - { object: { resource: secrets, namespace: post, name: wax }, where: { type: kubernetes.io/tls } }
        - object: { resource: ingresses.networking.k8s.io, namespace: post, name: letters }
          where: { "spec.tls[secretName=wax]": present }
          message: secret-unused
