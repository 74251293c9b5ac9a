id: networking/flannel
level: fix
minutes: 30
world: { nodes: 4, seed: 28 }
scene:
  apply: [shop/web-service.yaml, scene/shop.yaml, scene/node-annotations.yaml]
  verify:
    - { reach: "catalog:80", from: { name: web } }
protect: true
tasks:
  outer-address:
    mode: answer
    check: { equals: { resource: nodes, name: node-2 }, path: "status.addresses[type=InternalIP].address", message: wrong-address }
  mtu:
    mode: answer
    check: { oneOf: ["1450"], message: wrong-mtu }
  repair-node-3:
    keep:
      - { object: { resource: pods, name: web } }
      - { object: { resource: pods, name: db }, paths: [metadata.labels.app, metadata.labels.name] }
      - { object: { resource: services, name: db }, paths: [spec.selector], replaceable: true }
      - { object: { resource: services, name: web }, paths: [spec.selector], replaceable: true }
      - { object: { resource: pods, name: catalog }, paths: [metadata.labels.app, metadata.labels.name] }
    mode: level
    weight: 2
    check:
      all:
        - { reach: "db:3306", from: { name: web } }
        - { object: { resource: services, name: web } }
  repair-node-4:
    keep:
      - { object: { resource: pods, name: web } }
      - { object: { resource: pods, name: payments }, paths: [metadata.labels.app, metadata.labels.name] }
      - { object: { resource: services, name: payments }, paths: [spec.selector], replaceable: true }
      - { object: { resource: pods, name: catalog }, paths: [metadata.labels.app, metadata.labels.name] }
    mode: level
    weight: 2
    check: { reach: "payments:80", from: { name: web } }
