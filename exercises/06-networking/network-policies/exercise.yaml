id: networking/network-policies
level: fix
minutes: 25
world: { nodes: 2, seed: 34 }
scene:
  apply: [scene/shop.yaml]
  verify:
    - { reach: "api:80", from: { labels: { app: web } } }
    - { reach: "db:5432", from: { labels: { app: api } } }
    - { reach: "db.default:5432", from: { namespace: watch, labels: { app: visitor } } }
tasks:
  enforced:
    mode: level
    check:
      object: { resource: daemonsets.apps, namespace: kube-system, name: kube-network-policies }
      where: { status.numberReady: 2 }
      message: not-enforced
  db:
    mode: level
    weight: 2
    check:
      all:
        - { reach: "db:5432", from: { labels: { app: web } }, not: true }
        - { reach: "db:5432", from: { name: parrot }, not: true }
        - { reach: "db.default:5432", from: { namespace: watch, labels: { app: monitor } }, not: true }
        - { reach: "db.default:5432", from: { namespace: watch, labels: { app: visitor } }, not: true }
        - { reach: "db:5432", from: { labels: { app: api } } }
  api:
    keep:
      - { object: { resource: pods, name: parrot }, paths: [metadata.labels] }
    mode: level
    weight: 2
    check:
      all:
        - { reach: "api:80", from: { name: parrot }, not: true, message: peer-too-broad }
        - { reach: "api.default:80", from: { namespace: watch, labels: { app: visitor } }, not: true, message: peer-too-broad }
        - { reach: "api:80", from: { labels: { app: web } } }
        - { reach: "api.default:80", from: { namespace: watch, labels: { app: monitor } } }
  way-out:
    mode: level
    weight: 2
    check:
      all:
        - { reach: "169.254.169.254:80", from: { labels: { app: api } }, not: true, message: metadata-reachable }
        - { reach: "web:80", from: { labels: { app: api } }, not: true }
        - { reach: "db:5432", from: { labels: { app: api } } }
        - { reach: "kubernetes:443", from: { labels: { app: api } } }
