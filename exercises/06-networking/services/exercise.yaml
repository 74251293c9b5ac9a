id: networking/services
level: fix
minutes: 15
world: { nodes: 3, seed: 4 }
scene:
  apply: [scene/shop.yaml]
  verify:
    - { object: { resource: deployments.apps, name: shop }, where: { status.readyReplicas: 2 } }
    - { object: { resource: deployments.apps, name: cart }, where: { status.readyReplicas: 1 } }
tasks:
  shop-answers:
    mode: level
    weight: 2
    keep:
      - { object: { resource: deployments.apps, name: shop }, paths: [spec.template.metadata.labels], message: relabelled }
      - { object: { resource: pods, labels: { app: shop } }, paths: [metadata.labels], replaceable: true, message: relabelled }
    check:
      object: { resource: endpointslices.discovery.k8s.io, labels: { kubernetes.io/service-name: shop } }
      where: { "endpoints[0].targetRef.name": "shop-*", "endpoints[0].conditions.ready": true, "ports[0].port": 80 }
      message: shop-empty
  cart-answers:
    mode: level
    weight: 2
    check:
      object: { resource: endpointslices.discovery.k8s.io, labels: { kubernetes.io/service-name: cart } }
      where: { "endpoints[0].conditions.ready": true, "ports[0].port": 80 }
      message: cart-port
  till:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: services, name: till }, where: { "spec.ports[0].port": 8080 } }
        - object: { resource: endpointslices.discovery.k8s.io, labels: { kubernetes.io/service-name: till } }
          where: { "endpoints[0].targetRef.name": "cart-*", "endpoints[0].conditions.ready": true, "ports[0].port": 80 }
          message: till-port
  its-name:
    mode: answer
    check:
      oneOf: [till.default, till.default.svc, till.default.svc.cluster.local]
      message: wrong-name
