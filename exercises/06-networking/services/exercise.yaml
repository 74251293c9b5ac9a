id: networking/services
level: fix
minutes: 15
world: { nodes: 3, seed: 4 }
scene:
  apply: [shop/db.yaml, shop/web.yaml, scene/services.yaml]
  verify:
    - { object: { resource: deployments.apps, name: web }, where: { status.readyReplicas: 2 } }
    - { object: { resource: deployments.apps, name: cart }, where: { status.readyReplicas: 1 } }
protect: true
tasks:
  fix-shop:
    mode: level
    weight: 2
    keep:
      - { object: { resource: deployments.apps, name: web }, paths: [spec.template.metadata.labels], message: relabelled }
      - { object: { resource: pods, labels: { app: web } }, paths: [metadata.labels], replaceable: true, message: relabelled }
      - { object: { resource: deployments.apps, name: web }, paths: [spec.template.spec, spec.replicas] }
    check:
      all:
        - { routes: { name: web }, to: { labels: { app: web } }, port: 80, targetPort: 80 }
        - { reach: "web:80", from: { labels: { app: web } } }
  fix-cart:
    keep:
      - { object: { resource: deployments.apps, name: cart }, paths: [spec.template.metadata.labels, spec.template.spec] }
    mode: level
    weight: 2
    check:
      all:
        - { routes: { name: cart }, to: { labels: { app: cart } }, port: 80, targetPort: 80 }
        - { reach: "cart:80", from: { labels: { app: web } } }
  second-service:
    mode: level
    weight: 2
    check:
      all:
        - { routes: { name: cart-api }, to: { labels: { app: cart } }, port: 8080, targetPort: 80 }
        - { reach: "cart-api:8080", from: { labels: { app: web } } }
  dns-name:
    mode: answer
    check:
      oneOf: [cart-api.default, cart-api.default.svc, cart-api.default.svc.cluster.local]
      message: wrong-name
  outside:
    needs: [fix-shop]
    check:
      command: >-
        for port in $(kubectl get services -o jsonpath='{.items[*].spec.ports[*].nodePort} {.items[*].spec.ports[*].port}'); do
        curl -sS -m 2 http://172.18.0.3:$port/wp-admin/install.php; done
      contains: WordPress
      message: not-outside
