id: api/apply
level: fix
minutes: 20
world: { nodes: 2, seed: 9 }
scene:
  apply: [shop/db.yaml, shop/web-service.yaml, shop/web.yaml, scene/autoscaler.yaml, scene/sale.yaml]
  command: >-
    kubectl label deployment web team=sales;
    sleep 30
  verify:
    - { object: { resource: deployments.apps, name: web }, where: { status.readyReplicas: 3 } }
protect: true
tasks:
  release-replicas:
    mode: throughout
    when: kubectl apply -f shop/web.yaml
    within: 20
    weight: 3
    keep:
      - { object: { resource: horizontalpodautoscalers.autoscaling, name: web-hpa }, paths: [spec], replaceable: true, message: no-autoscaler }
      - { object: { resource: services, name: web }, paths: [spec.selector, "spec.ports[0].port", "spec.ports[0].targetPort"], replaceable: true }
    check:
      all:
        - count: { resource: pods, labels: { app: web } }
          where: { "status.conditions[type=Ready].status": "True", metadata.deletionTimestamp: absent }
          min: 3
          message: scaled-down
        - { object: { resource: horizontalpodautoscalers.autoscaling, name: web-hpa }, where: { spec.minReplicas: 3 }, message: no-autoscaler }
        - command: kubectl create --dry-run=client -f shop/web.yaml -o jsonpath='{.kind}/{.metadata.name} replicas={.spec.replicas};'
          contains: Deployment/web replicas=;
          message: fixed-replicas
  add-label:
    mode: eventually
    within: 20
    weight: 2
    check:
      all:
        - command: kubectl create --dry-run=client -f shop/web.yaml -o jsonpath='tier={.spec.template.metadata.labels.tier};'
          contains: tier=frontend;
          message: not-in-template
        - { object: { resource: deployments.apps, name: web }, where: { spec.template.metadata.labels.tier: frontend }, message: not-applied }
        - { object: { resource: pods, labels: { app: web, tier: frontend } }, where: { status.phase: Running }, message: label-missing }
        - { object: { resource: deployments.apps, name: web }, where: { metadata.labels.team: sales }, message: label-erased }
        - { routes: { name: web }, to: { labels: { app: web } } }
  end-sale:
    mode: level
    weight: 2
    check:
      all:
        - { absent: { resource: configmaps, name: sale-banner }, message: left-behind }
        - { absent: { resource: services, name: sale }, message: left-behind }
        - command: kubectl apply --dry-run=client -f scene/ -o name
          contains: configmap/sale-banner
          not: true
          message: comes-back
        - { command: kubectl apply --dry-run=client -f scene/ -o name, contains: service/sale, not: true, message: comes-back }
