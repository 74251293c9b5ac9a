id: networking/services
level: fix
minutes: 15
world: { nodes: 3, seed: 4 }
scene:
  apply: [scene/shop.yaml]
  verify:
    - { object: { resource: deployments.apps, name: shop }, where: { status.readyReplicas: 2 } }
    - { object: { resource: deployments.apps, name: cart }, where: { status.readyReplicas: 1 } }
protect: true
tasks:
  shop-answers:
    mode: level
    weight: 2
    keep:
      - { object: { resource: deployments.apps, name: shop }, paths: [spec.template.metadata.labels], message: relabelled }
      - { object: { resource: pods, labels: { app: shop } }, paths: [metadata.labels], replaceable: true, message: relabelled }
      - { object: { resource: deployments.apps, name: shop }, paths: [spec.template, spec.replicas] }
    check: { routes: { name: shop }, to: { labels: { app: shop } }, port: 80, targetPort: 80 }
  cart-answers:
    keep:
      - { object: { resource: deployments.apps, name: cart }, paths: [spec.template] }
    mode: level
    weight: 2
    check: { routes: { name: cart }, to: { labels: { app: cart } }, port: 80, targetPort: 80 }
  till:
    mode: level
    weight: 2
    check: { routes: { name: till }, to: { labels: { app: cart } }, port: 8080, targetPort: 80 }
  its-name:
    mode: answer
    check:
      oneOf: [till.default, till.default.svc, till.default.svc.cluster.local]
      message: wrong-name
