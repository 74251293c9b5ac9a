id: troubleshooting/usage-logs-signals
level: do
minutes: 20
world: { nodes: 2, seed: 60 }
scene:
  apply: [shop/db.yaml, shop/web.yaml, shop/web-service.yaml, scene/namespaces.yaml, scene/pods.yaml]
  verify:
    - { command: kubectl logs -n billing invoicer, contains: resumed from checkpoint }
    - { object: { resource: pods, namespace: orders, name: recommender }, where: { status.phase: Pending } }
protect: true
tasks:
  metrics-server:
    mode: level
    check: { command: kubectl top nodes, contains: node-1, message: no-metrics }
  most-cpu:
    mode: answer
    check: { oneOf: [forecaster, analytics/forecaster], message: wrong-pod }
  most-memory:
    mode: answer
    check: { oneOf: [aggregator, analytics/aggregator], message: wrong-pod }
  previous-log:
    keep:
      - { object: { resource: pods, namespace: billing, name: invoicer } }
    mode: level
    check:
      all:
        - { command: "grep -E '(^|Z |] )starting$' invoicer.txt", contains: starting, message: wrong-log }
        - { command: "grep 'aborting$' invoicer.txt", contains: batch 7, wholeNumbers: true, message: wrong-log }
  failed-order:
    mode: answer
    check: { oneOf: [A-7731, order A-7731, "#A-7731", 订单 A-7731], message: wrong-order }
  unschedulable:
    mode: answer
    check: { oneOf: [recommender, orders/recommender], message: wrong-pod }
