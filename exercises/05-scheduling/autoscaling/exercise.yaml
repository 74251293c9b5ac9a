id: scheduling/autoscaling
level: fix
minutes: 25
world: { nodes: 2, seed: 26 }
scene:
  apply: [scene/image-resizer.yaml]
  verify:
    - object: { resource: horizontalpodautoscalers.autoscaling, name: image-resizer }
      where: { "status.conditions[type=ScalingActive].status": "False" }
protect: true
tasks:
  metrics-server:
    mode: level
    check:
      all:
        - object: { resource: deployments.apps, namespace: kube-system, name: metrics-server }
          where: { status.readyReplicas: ">=1" }
          message: no-metrics
        - { command: kubectl top nodes, contains: CPU(cores), message: no-node-metrics }
  cpu-request:
    mode: level
    check:
      any:
        - { object: { resource: deployments.apps, name: image-resizer }, where: { "spec.template.spec.containers[*].resources.requests.cpu": 50m } }
        # A request defaults to the limit.
        - { object: { resource: deployments.apps, name: image-resizer }, where: { "spec.template.spec.containers[*].resources.requests.cpu": absent, "spec.template.spec.containers[*].resources.limits.cpu": 50m } }
      message: no-request
  scale-up:
    keep:
      - { object: { resource: horizontalpodautoscalers.autoscaling, name: image-resizer }, paths: [spec.minReplicas, spec.scaleTargetRef.name, spec.metrics], replaceable: true, message: hpa-changed }
      - { object: { resource: services, name: image-resizer }, paths: [spec.selector], replaceable: true }
    mode: eventually
    within: 150
    weight: 2
    needs: [metrics-server, cpu-request]
    check:
      all:
        - object: { resource: deployments.apps, name: image-resizer }
          where: { status.readyReplicas: ">=3" }
          message: not-scaled
        - object: { resource: horizontalpodautoscalers.autoscaling, name: image-resizer }
          where: { status.desiredReplicas: ">=3", "status.conditions[type=ScalingActive].status": "True" }
          message: not-scaled
        - { object: { resource: services, name: image-resizer } }
  scale-down-window:
    mode: level
    check:
      object: { resource: horizontalpodautoscalers.autoscaling, name: image-resizer }
      where: { spec.behavior.scaleDown.stabilizationWindowSeconds: 120 }
      message: wrong-window
