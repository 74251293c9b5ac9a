id: ckad/ingress
level: exam
minutes: 6
exam: { domain: networking, points: 7, lesson: networking/ingress }
world: { nodes: 1, seed: 16, addOns: [ingress-controller] }
scene:
  apply: [scene/zoo.yaml]
tasks:
  penguins:
    mode: level
    weight: 4
    check:
      all:
        - { request: "http://zoo.example/penguins", contains: forty penguins }
        - { request: "http://zoo.example/penguins/feeding", contains: forty penguins }
        - { object: { resource: ingresses.networking.k8s.io, namespace: zoo, name: zoo }, where: { "spec.rules[0].http.paths[0].path": /penguins }, message: other-pages }
  tickets:
    mode: level
    weight: 3
    check:
      all:
        - { request: "http://tickets.zoo.example/", contains: two tickets please }
        - { request: "http://tickets.zoo.example/tomorrow", contains: two tickets please }
