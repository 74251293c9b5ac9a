id: cka/press-hall
level: exam
exam: { domain: workloads, points: 5, lesson: scheduling/autoscaling }
minutes: 6
world: { nodes: 2 }
scene:
  apply: [scene/press.yaml]
tasks:
  range:
    weight: 2
    check:
      all:
        - object: { resource: horizontalpodautoscalers.autoscaling, namespace: press, name: printer }
          where:
            spec.scaleTargetRef.name: printer
            spec.minReplicas: 2
            spec.maxReplicas: 6
            "spec.metrics[0].resource.target.averageUtilization": 60
        - object: { resource: deployments.apps, namespace: press, name: printer }
          where: { "spec.template.spec.containers[0].resources.requests.cpu": 200m }
          message: share-of-what
  calm:
    needs: [range]
    check:
      object: { resource: horizontalpodautoscalers.autoscaling, namespace: press, name: printer }
      where: { spec.behavior.scaleDown.stabilizationWindowSeconds: 30 }
      message: too-patient
  apart:
    check:
      command: >-
        kubectl get pods -n press -l app=archive --field-selector=status.phase=Running -o jsonpath='{.items[*].spec.nodeName}' | tr ' ' '\n' | sort -u | grep -c node
      contains: "2"
      message: together
  never:
    mode: eventually
    needs: [apart]
    within: 15
    when: kubectl cordon node-1; kubectl delete pods -n press -l app=archive --wait=false
    check:
      count: { resource: pods, namespace: press, labels: { app: archive } }
      where: { spec.nodeName: node-2 }
      max: 1
      message: by-luck
