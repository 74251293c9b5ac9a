id: networking/pod-network
level: explain
minutes: 25
world: { nodes: 2, seed: 27 }
scene:
  apply: [shop/web-service.yaml, scene/shop.yaml, scene/db.yaml]
  onNodes:
    node-1: ip link set $(ip -br link | tail -n 1 | cut -d@ -f1) down
  verify:
    - { reach: "web:80", from: { name: worker } }
    - { object: { resource: pods, name: db }, where: { status.phase: Running } }
protect: true
compareNewPods: true
tasks:
  gateway:
    mode: answer
    check: { oneOf: [10.244.1.1], message: wrong-gateway }
  repair-link:
    keep:
      - { object: { resource: pods, name: db }, paths: [metadata.labels.app] }
      - { object: { resource: services, name: db }, paths: [spec.selector], replaceable: true }
    mode: level
    weight: 2
    check:
      all:
        - { reach: "db:3306", from: { name: web } }
        - { reach: "db:3306", from: { name: worker } }
  host-network:
    mode: level
    weight: 2
    check:
      all:
        - { command: curl -s -m 1 http://172.18.0.4, contains: Welcome to nginx, message: no-response }
        - object: { resource: pods, name: status-page }
          where: { spec.hostNetwork: true, spec.nodeName: node-2 }
          message: not-host-network
        - { container: { resource: pods, name: status-page }, image: "nginx:1.27" }
        - { command: kubectl exec status-page -- getent hosts web, contains: web.default.svc, message: no-cluster-dns }
