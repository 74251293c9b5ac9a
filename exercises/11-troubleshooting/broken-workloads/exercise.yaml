id: troubleshooting/broken-workloads
level: fix
minutes: 25
world: { nodes: 2, seed: 56 }
scene:
  apply: [shop/db.yaml, shop/web-service.yaml, scene/shop.yaml]
  verify:
    - { object: { resource: deployments.apps, name: inventory }, where: { status.readyReplicas: 1 } }
    - { absent: { resource: pods, labels: { app: orders } } }
    - { object: { resource: pods, labels: { app: search } }, where: { status.phase: Pending } }
protect: true
tasks:
  orders:
    mode: level
    check:
      all:
        - { object: { resource: deployments.apps, name: orders }, where: { spec.template.spec.serviceAccountName: orders-api }, message: wrong-service-account }
        - { object: { resource: deployments.apps, name: orders }, where: &rolled-out { status.readyReplicas: ">=1", status.updatedReplicas: ">=1", status.unavailableReplicas: absent }, message: not-rolled-out }
  search:
    mode: level
    check: { object: { resource: deployments.apps, name: search }, where: *rolled-out, message: not-rolled-out }
  pricing:
    mode: level
    check:
      all:
        - { object: { resource: deployments.apps, name: pricing }, where: *rolled-out, message: not-rolled-out }
        - any:
            - { object: { resource: deployments.apps, name: pricing }, where: { "spec.template.spec.containers[*].env[name=CURRENCY].valueFrom.configMapKeyRef.name": pricing-config } }
            - { object: { resource: deployments.apps, name: pricing }, where: { "spec.template.spec.containers[*].envFrom[configMapRef.name=pricing-config]": present, "spec.template.spec.containers[*].env[name=CURRENCY]": absent } }
          message: wrong-variable
        - { command: kubectl exec deploy/pricing -- printenv CURRENCY | grep -x "EUR", contains: EUR, message: wrong-variable }
  checkout:
    keep:
      - { object: { resource: deployments.apps, name: checkout }, paths: ["spec.template.spec.initContainers[name=wait-for-inventory]"], replaceable: true, message: init-container-changed }
    mode: level
    check:
      all:
        - { object: { resource: deployments.apps, name: checkout }, where: *rolled-out, message: not-rolled-out }
        - any:
            - { routes: { name: inventory }, to: { labels: { app: inventory } } }
            - { object: { resource: services, name: inventory }, where: { spec.type: ExternalName } }
        - { command: "kubectl exec deploy/checkout -- curl -sS -m 2 http://inventory", contains: Welcome to nginx }
  reports:
    keep:
      - { object: { resource: deployments.apps, name: reports }, paths: ["spec.template.spec.containers[name=exporter].command", "spec.template.spec.containers[name=app].name", "spec.template.spec.containers[name=app].command"], replaceable: true, message: containers-changed }
    mode: level
    check:
      all:
        - { object: { resource: deployments.apps, name: reports }, where: *rolled-out, message: not-rolled-out }
  web:
    mode: level
    check:
      all:
        - any:
            - { object: { resource: deployments.apps, name: web }, where: { "spec.template.spec.containers[*].readinessProbe.httpGet": present } }
            - { object: { resource: deployments.apps, name: web }, where: { "spec.template.spec.containers[*].readinessProbe.tcpSocket": present } }
          message: no-readiness-probe
        - { object: { resource: deployments.apps, name: web }, where: *rolled-out, message: not-rolled-out }
  in-place:
    needs: [orders, search, pricing, checkout, reports, web]
    keep:
      - { object: { resource: deployments.apps, name: orders }, paths: ["spec.template.spec.containers[0].image"] }
      - { object: { resource: deployments.apps, name: search }, paths: ["spec.template.spec.containers[0].image"] }
      - { object: { resource: deployments.apps, name: pricing }, paths: ["spec.template.spec.containers[0].image"] }
      - { object: { resource: deployments.apps, name: checkout }, paths: ["spec.template.spec.containers[0].image"] }
      - { object: { resource: deployments.apps, name: reports }, paths: ["spec.template.spec.containers[0].image"] }
      - { object: { resource: deployments.apps, name: web }, paths: ["spec.template.spec.containers[0].image"] }
    check: { routes: { name: web }, to: { labels: { app: web } }, port: 80 }
