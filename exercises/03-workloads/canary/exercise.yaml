id: workloads/canary
level: do
minutes: 20
world: { nodes: 2, seed: 15 }
scene:
  apply: [shop/db.yaml, shop/web-service.yaml, scene/web-blue.yaml, scene/apps.yaml]
  verify:
    - { command: "kubectl exec client -- curl -s http://search", contains: stable }
    - { command: "kubectl exec client -- curl -sI http://web", contains: 302 Found }
protect: true
compareNewPods: true
tasks:
  canary:
    mode: eventually
    within: 20
    weight: 3
    check:
      all:
        - { count: { resource: pods, labels: { app: search, track: canary } }, where: { status.phase: Running, metadata.deletionTimestamp: absent }, min: 1, max: 1, message: canary-count }
        - { count: { resource: pods, labels: { app: search, track: stable } }, where: { status.phase: Running, metadata.deletionTimestamp: absent }, min: 9, max: 9, message: stable-count }
        - { object: { resource: deployments.apps, name: search-stable }, where: { spec.replicas: 9, status.readyReplicas: 9 } }
        - { object: { resource: pods, name: client }, message: no-client }
        - object: { resource: deployments.apps, name: search-canary }
          where: { spec.replicas: 1, spec.template.metadata.labels.app: search, spec.template.metadata.labels.track: canary }
        - command: kubectl exec client -- sh -c 'for i in $(seq 150); do curl -s http://search | grep -x canary && break; done'
          contains: canary
          message: no-canary-traffic
        - command: kubectl exec client -- sh -c 'for i in $(seq 10); do curl -s http://search | grep -x stable && break; done'
          contains: stable
          message: only-canary
        - { routes: { name: search }, to: { labels: { app: search } } }
  blue-green:
    mode: eventually
    within: 10
    weight: 3
    keep:
      - { object: { resource: deployments.apps, name: web-blue }, paths: [spec.replicas, spec.template.metadata.labels, spec.template.spec], replaceable: true, message: old-version-changed }
    check:
      all:
        - command: kubectl get endpointslices -l kubernetes.io/service-name=web -o jsonpath='{.items[*].endpoints[*].targetRef.name}'
          contains: web-green
          message: not-switched
        - command: kubectl get endpointslices -l kubernetes.io/service-name=web -o jsonpath='{.items[*].endpoints[*].targetRef.name}'
          contains: web-blue
          not: true
          message: mixed-versions
        - { object: { resource: deployments.apps, name: web-blue }, where: { status.readyReplicas: 2 }, message: old-version-changed }
        - { object: { resource: deployments.apps, name: web-green }, where: { spec.replicas: 2, status.readyReplicas: 2 } }
        - { container: { resource: deployments.apps, name: web-green }, image: "wordpress:6.9" }
        - { object: { resource: pods, name: client }, message: no-client }
        - command: kubectl exec client -- curl -sI -m 3 http://web
          contains: 302 Found
          message: shop-closed
  pin-first:
    mode: level
    needs: [blue-green]
    check: { switched: { resource: services, name: web }, away: web-blue }
  rollback-field:
    mode: answer
    check:
      choice: selector
      options: [ports, selector, type, clusterIP]
      accept: [spec.selector, .spec.selector, label selector, spec.selector.slot, 选择器, 选择算符, 标签选择算符]
