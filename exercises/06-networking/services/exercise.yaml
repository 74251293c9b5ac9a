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
  fix-shop:
    mode: level
    weight: 2
    keep:
      - { object: { resource: deployments.apps, name: shop }, paths: [spec.template.metadata.labels], message: relabelled }
      - { object: { resource: pods, labels: { app: shop } }, paths: [metadata.labels], replaceable: true, message: relabelled }
      - { object: { resource: deployments.apps, name: shop }, paths: [spec.template, spec.replicas] }
    check: { routes: { name: shop }, to: { labels: { app: shop } }, port: 80, targetPort: 80 }
  fix-cart:
    keep:
      - { object: { resource: deployments.apps, name: cart }, paths: [spec.template] }
    mode: level
    weight: 2
    check: { routes: { name: cart }, to: { labels: { app: cart } }, port: 80, targetPort: 80 }
  second-service:
    mode: level
    weight: 2
    check: { routes: { name: cart-api }, to: { labels: { app: cart } }, port: 8080, targetPort: 80 }
  dns-name:
    mode: answer
    check:
      oneOf: [cart-api.default, cart-api.default.svc, cart-api.default.svc.cluster.local]
      message: wrong-name
