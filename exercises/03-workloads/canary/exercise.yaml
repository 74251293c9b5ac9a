id: workloads/canary
level: do
minutes: 20
world: { nodes: 2, seed: 15 }
scene:
  apply: [scene/ice-cream.yaml]
  verify:
    - { command: "kubectl exec child -- curl -s http://cone", contains: vanilla }
    - { command: "kubectl exec child -- curl -s http://menu", contains: summer menu }
tasks:
  mint:
    mode: eventually
    within: 20
    weight: 3
    check:
      all:
        - { count: { resource: pods, labels: { app: cone, taste: mint } }, where: { status.phase: Running }, min: 1, max: 1, message: mint-cones }
        - { count: { resource: pods, labels: { app: cone, taste: vanilla } }, where: { status.phase: Running }, min: 9, max: 9, message: vanilla-cones }
        - command: kubectl exec child -- sh -c 'for i in $(seq 60); do curl -s http://cone; done'
          contains: mint
          message: nobody-tastes
  winter:
    mode: eventually
    within: 10
    weight: 3
    check:
      all:
        - { command: kubectl exec child -- sh -c 'for i in $(seq 20); do curl -s http://menu; done', contains: winter menu, message: still-summer }
        - { command: kubectl exec child -- sh -c 'for i in $(seq 20); do curl -s http://menu; done', contains: summer menu, not: true, message: two-menus }
        - { object: { resource: deployments.apps, name: summer }, where: { status.readyReplicas: 2 }, message: no-way-back }
  back:
    mode: answer
    check: { oneOf: [selector, the selector, spec.selector, 选择器], message: not-that }
