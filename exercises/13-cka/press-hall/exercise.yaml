id: cka/press-hall
level: exam
exam: { domain: workloads, points: 5, lesson: scheduling/autoscaling }
minutes: 6
world: { nodes: 2 }
scene:
  apply: [scene/press.yaml]
protect: true
tasks:
  range:
    weight: 2
    check:
      all:
        - object: { resource: horizontalpodautoscalers.autoscaling, namespace: press, name: printer }
          where:
            spec.scaleTargetRef.apiVersion: apps/v1
            spec.scaleTargetRef.kind: Deployment
            spec.scaleTargetRef.name: printer
            spec.minReplicas: 2
            spec.maxReplicas: 6
        - any:
            - object: { resource: horizontalpodautoscalers.autoscaling, namespace: press, name: printer }
              where: { "spec.metrics[0].resource.name": cpu, "spec.metrics[0].resource.target.averageUtilization": 60 }
            - object: { resource: horizontalpodautoscalers.autoscaling, namespace: press, name: printer }
              where: { "spec.metrics[1].resource.name": cpu, "spec.metrics[1].resource.target.averageUtilization": 60 }
        - object: { resource: deployments.apps, namespace: press, name: printer }
          where: { "spec.template.spec.containers[0].resources.requests.cpu": 200m }
          message: share-of-what
  calm:
    check:
      object: { resource: horizontalpodautoscalers.autoscaling, namespace: press, name: printer }
      where: { spec.behavior.scaleDown.stabilizationWindowSeconds: 30 }
      message: too-patient
  apart:
    keep:
      - { object: { resource: deployments.apps, namespace: press, name: archive }, paths: [spec.replicas], replaceable: true }
    check:
      all:
        - count: { resource: pods, namespace: press, labels: { app: archive } }
          where: { spec.nodeName: node-1, status.phase: Running, metadata.deletionTimestamp: absent }
          min: 1
          message: together
        - count: { resource: pods, namespace: press, labels: { app: archive } }
          where: { spec.nodeName: node-2, status.phase: Running, metadata.deletionTimestamp: absent }
          min: 1
          message: together
  never:
    keep:
      - { object: { resource: deployments.apps, namespace: press, name: archive }, paths: [spec.replicas], replaceable: true }
    mode: eventually
    within: 15
    when: kubectl cordon node-1; kubectl delete pods -n press -l app=archive --wait=false
    check:
      count: { resource: pods, namespace: press, labels: { app: archive } }
      where: { spec.nodeName: node-2 }
      min: 1
      max: 1
      message: by-luck
