id: ckad/ingress
level: exam
minutes: 6
exam: { domain: networking, points: 7 }
world: { nodes: 1, seed: 16, addOns: [ingress-controller] }
scene:
  apply: [scene/zoo.yaml]
tasks:
  penguins:
    mode: level
    weight: 4
    check:
      all:
        - { visit: "http://zoo.example/penguins", shows: forty penguins }
        - { visit: "http://zoo.example/penguins/feeding", shows: forty penguins }
        - { object: { resource: ingresses.networking.k8s.io, namespace: zoo, name: zoo }, where: { "spec.rules[0].http.paths[0].path": /penguins }, says: other-pages }
  tickets:
    mode: level
    weight: 3
    check:
      all:
        - { visit: "http://tickets.zoo.example/", shows: two tickets please }
        - { visit: "http://tickets.zoo.example/tomorrow", shows: two tickets please }
