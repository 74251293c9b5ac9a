id: networking/network-policies
level: fix
minutes: 25
world: { nodes: 2, seed: 34 }
scene:
  apply: [scene/ops.yaml, shop/db.yaml, shop/web.yaml, shop/web-service.yaml, scene/neighbours.yaml]
  verify:
    - { reach: "db:3306", from: { name: blog } }
protect: true
tasks:
  enforced:
    mode: level
    check:
      object: { resource: daemonsets.apps, namespace: kube-system, name: kube-network-policies }
      where: { status.numberReady: 2 }
      message: not-enforced
  db:
    weight: 2
    keep:
      - { object: { resource: pods, name: blog }, paths: [metadata.labels] }
      - { object: { resource: services, name: db }, paths: [spec.selector, "spec.ports[0].port"], replaceable: true }
    check:
      all:
        - { reach: "db.default:3306", from: { namespace: ops, name: wiki }, not: true }
        - connections: ingress
          of: { selector: app=db }
          futurePods: true
          exactly: [{ selector: app=web, ports: [3306] }]
          atMost: [{ namespace: ops, selector: app=backup, ports: [3306] }]
  backup:
    weight: 2
    keep:
      - { object: { resource: pods, namespace: ops, name: wiki }, paths: [metadata.labels.app], replaceable: true }
    check:
      all:
        - { reach: "db.default:3306", from: { namespace: ops, name: wiki }, not: true, message: peer-too-broad }
        - { reach: "db.default:3306", from: { namespace: ops, name: backup } }
        - { connections: ingress, of: { selector: app=db }, atLeast: [{ namespace: ops, selector: app=backup, ports: [3306] }] }
  web-egress:
    weight: 2
    needs: [enforced]
    check:
      all:
        - { reach: "db:3306", from: { labels: { app: web } } }
        - { connections: ingress, of: { selector: app=web }, atLeast: [{ ports: [80] }], message: customers-blocked }
        - connections: egress
          of: { selector: app=web }
          futurePods: true
          exactly: [{ selector: app=db, ports: [3306] }]
          atMost:
            - { namespace: kube-system, ports: [53/UDP, 53/TCP] }
            - { namespace: "*", selector: k8s-app=kube-dns, ports: [53/UDP, 53/TCP] }
  default-deny:
    needs: [enforced]
    check:
      connections: egress
      of: { selector: app!=web }
      futurePods: true
      atMost:
        - { namespace: kube-system, ports: [53/UDP, 53/TCP] }
        - { namespace: "*", selector: k8s-app=kube-dns, ports: [53/UDP, 53/TCP] }
