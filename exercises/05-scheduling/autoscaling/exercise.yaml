id: scheduling/autoscaling
level: fix
minutes: 25
world: { nodes: 2, seed: 26 }
scene:
  apply: [scene/lemonade.yaml]
  verify:
    - object: { resource: horizontalpodautoscalers.autoscaling, name: lemonade }
      where: { "status.conditions[type=ScalingActive].status": "False" }
protect: true
tasks:
  measured:
    mode: level
    check:
      all:
        - object: { resource: deployments.apps, namespace: kube-system, name: metrics-server }
          where: { status.readyReplicas: ">=1" }
          message: no-metrics
        - { command: kubectl top nodes, contains: CPU(cores), message: no-node-metrics }
  share:
    mode: level
    check:
      object: { resource: deployments.apps, name: lemonade }
      where: { "spec.template.spec.containers[0].resources.requests.cpu": 50m }
      message: share-of-what
  helpers:
    keep:
      - { object: { resource: horizontalpodautoscalers.autoscaling, name: lemonade }, paths: [spec.minReplicas, spec.scaleTargetRef.name, spec.metrics], replaceable: true, message: hpa-changed }
      - { object: { resource: services, name: lemonade }, paths: [spec.selector] }
    mode: eventually
    within: 150
    weight: 2
    needs: [measured, share]
    check:
      all:
        - object: { resource: deployments.apps, name: lemonade }
          where: { status.readyReplicas: ">=3" }
          message: still-alone
        - object: { resource: horizontalpodautoscalers.autoscaling, name: lemonade }
          where: { status.desiredReplicas: ">=3", "status.conditions[type=ScalingActive].status": "True" }
          message: still-alone
  patience:
    mode: level
    check:
      object: { resource: horizontalpodautoscalers.autoscaling, name: lemonade }
      where: { spec.behavior.scaleDown.stabilizationWindowSeconds: 120 }
      message: sent-home
