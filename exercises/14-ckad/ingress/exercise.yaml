id: ckad/ingress
level: exam
minutes: 6
exam: { domain: networking, points: 7, lesson: networking/ingress }
world: { nodes: 1, seed: 16, addOns: [ingress-controller] }
scene:
  apply: [scene/zoo.yaml]
protect: true
tasks:
  penguins:
    keep:
      - { object: { resource: services, namespace: zoo, name: penguins }, paths: [spec.ports, spec.selector], replaceable: true }
    mode: level
    weight: 4
    check:
      all:
        - { request: "http://zoo.example/penguins", contains: forty penguins }
        - { request: "http://zoo.example/penguins/feeding", contains: forty penguins }
        - { object: { resource: ingresses.networking.k8s.io, namespace: zoo, name: zoo }, where: { "spec.rules[host=zoo.example]": present } }
        - command: >-
            kubectl get ingresses -n zoo -o json | jq -c '[.items[].spec |
            (.defaultBackend.service.name | select(. == "penguins")),
            (.rules[]? | .host as $host | .http.paths[]? | select(.backend.service.name == "penguins") | $host + .path | rtrimstr("/"))] | unique'
          contains: '["zoo.example/penguins"]'
          message: other-pages
  tickets:
    keep:
      - { object: { resource: services, namespace: zoo, name: tickets }, paths: [spec.ports, spec.selector], replaceable: true }
    mode: level
    weight: 3
    check:
      all:
        - { request: "http://tickets.zoo.example/", contains: two tickets please }
        - { request: "http://tickets.zoo.example/tomorrow", contains: two tickets please }
        - command: >-
            kubectl get ingress tickets -n zoo -o json 2> /dev/null | jq -c '[.spec.defaultBackend,
            (.spec.rules[]?.http.paths[]? | select(.pathType != "Exact") | .backend)] | map(.service.name)'
          contains: '"tickets"'
          message: wrong-backend
