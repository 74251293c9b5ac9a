id: before-the-cluster/compose
level: do
minutes: 8
world: { nodes: 2, seed: 1 }
scene:
  apply: [shop/db.yaml, shop/web-service.yaml, scene/web.yaml]
  verify:
    - { object: { resource: deployments.apps, name: web }, where: { status.readyReplicas: 1 } }
protect: true
tasks:
  run-cart:
    mode: level
    check:
      all:
        - { object: { resource: deployments.apps, name: cart }, message: no-deployment }
        - { container: { resource: deployments.apps, name: cart }, image: "redis:7.4" }
        - { object: { resource: deployments.apps, name: cart }, where: { spec.template.metadata.labels.app: cart } }
        - { object: { resource: deployments.apps, name: cart }, where: { spec.replicas: 1, status.readyReplicas: 1 } }
  name-cart:
    mode: level
    needs: [run-cart]
    check:
      all:
        - { routes: { name: cart }, to: { labels: { app: cart } } }
        - { reach: "cart:6379", from: { labels: { app: web } }, message: cart-closed }
  tell-web:
    mode: level
    check:
      all:
        - command: kubectl exec deployment/web -- sh -c 'echo "host=$CART_HOST;"'
          contains: host=cart;
          message: no-variable
        - command: kubectl exec deployment/web -- curl -sI localhost
          contains: 302 Found
          message: lost-variable
        - { routes: { name: web }, to: { labels: { app: web } } }
