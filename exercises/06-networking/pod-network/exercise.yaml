id: networking/pod-network
level: explain
minutes: 25
world: { nodes: 2, seed: 27 }
scene:
  apply: [scene/house.yaml, scene/butler.yaml]
  onNodes:
    node-1: ip link set $(ip -br link | tail -n 1 | cut -d@ -f1) down
  verify:
    - { reach: "cook:80", from: { name: maid } }
    - { object: { resource: pods, name: butler }, where: { status.phase: Running } }
protect: true
tasks:
  gateway:
    mode: answer
    check: { oneOf: [10.244.1.1], message: not-next }
  butler:
    keep:
      - { object: { resource: pods, name: butler }, paths: [metadata.labels] }
      - { object: { resource: services, name: butler }, paths: [spec.selector], replaceable: true }
    mode: level
    weight: 2
    check:
      all:
        - { reach: "butler:80", from: { name: maid } }
        - { reach: "butler:80", from: { name: gardener } }
  postman:
    mode: level
    weight: 2
    check:
      all:
        - { command: curl -s -m 1 http://172.18.0.4, contains: Welcome to nginx, message: no-letterbox }
        - object: { resource: pods, name: postman }
          where: { spec.hostNetwork: true, spec.nodeName: node-2 }
          message: not-host-network
        - { container: { resource: pods, name: postman }, image: "nginx:1.27" }
