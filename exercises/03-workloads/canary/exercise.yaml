id: workloads/canary
level: do
minutes: 20
world: { nodes: 2, seed: 15 }
scene:
  apply: [scene/ice-cream.yaml]
  verify:
    - { command: "kubectl exec child -- curl -s http://cone", contains: vanilla }
    - { command: "kubectl exec child -- curl -s http://menu", contains: summer menu }
protect: true
tasks:
  mint:
    mode: eventually
    within: 20
    weight: 3
    check:
      all:
        - { count: { resource: pods, labels: { app: cone, taste: mint } }, where: { status.phase: Running, metadata.deletionTimestamp: absent }, min: 1, max: 1, message: canary-count }
        - { count: { resource: pods, labels: { app: cone, taste: vanilla } }, where: { status.phase: Running, metadata.deletionTimestamp: absent }, min: 9, max: 9, message: stable-count }
        - { object: { resource: deployments.apps, name: vanilla }, where: { spec.replicas: 9, status.readyReplicas: 9 } }
        - object: { resource: deployments.apps, name: mint }
          where: { spec.replicas: 1, spec.template.metadata.labels.app: cone, spec.template.metadata.labels.taste: mint }
        - command: kubectl exec child -- sh -c 'for i in $(seq 150); do curl -s http://cone | grep -x mint && break; done'
          contains: mint
          message: no-canary-traffic
        - command: kubectl exec child -- sh -c 'for i in $(seq 10); do curl -s http://cone | grep -x vanilla && break; done'
          contains: vanilla
          message: only-canary
        - { routes: { name: cone }, to: { labels: { app: cone } } }
  winter:
    mode: eventually
    within: 10
    weight: 3
    keep:
      - { object: { resource: deployments.apps, name: summer }, paths: [spec.replicas, spec.template.metadata.labels, spec.template.spec], replaceable: true, message: old-version-changed }
    check:
      all:
        - command: kubectl exec child -- sh -c 'for i in $(seq 20); do curl -s http://menu | grep -x "winter menu" && break; done'
          contains: winter menu
          message: still-summer
        - { command: kubectl exec child -- sh -c 'for i in $(seq 20); do curl -s http://menu; done', contains: summer menu, not: true, message: mixed-versions }
        - { object: { resource: deployments.apps, name: summer }, where: { status.readyReplicas: 2 }, message: old-version-changed }
        - { object: { resource: deployments.apps, name: winter }, where: { spec.replicas: 2, status.readyReplicas: 2 } }
  back:
    mode: answer
    check:
      choice: selector
      options: [ports, selector, type, clusterIP]
      accept: [spec.selector, .spec.selector, label selector, spec.selector.season, 选择器, 选择算符, 标签选择算符]
