id: networking/flannel
level: fix
minutes: 30
world: { nodes: 4, seed: 28 }
scene:
  apply: [scene/islands.yaml, scene/storm.yaml]
  verify:
    - { reach: "ben:80", from: { name: anna } }
protect: true
tasks:
  envelope:
    mode: answer
    check: { equals: { resource: nodes, name: node-2 }, path: "status.addresses[type=InternalIP].address", message: inner }
  paper:
    mode: answer
    check: { oneOf: ["1450"], message: too-long }
  carla:
    keep:
      - { object: { resource: pods, name: anna } }
      - { object: { resource: pods, name: carla }, paths: [metadata.labels] }
      - { object: { resource: services, name: carla }, paths: [spec.selector] }
      - { object: { resource: services, name: anna }, paths: [spec.selector] }
      - { object: { resource: pods, name: ben }, paths: [metadata.labels] }
    mode: level
    weight: 2
    check: { reach: "carla:80", from: { name: anna } }
  dora:
    keep:
      - { object: { resource: pods, name: anna } }
      - { object: { resource: pods, name: dora }, paths: [metadata.labels] }
      - { object: { resource: services, name: dora }, paths: [spec.selector] }
      - { object: { resource: pods, name: ben }, paths: [metadata.labels] }
    mode: level
    weight: 2
    check: { reach: "dora:80", from: { name: anna } }
