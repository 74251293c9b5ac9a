id: ckad/probes
level: exam
minutes: 6
exam: { domain: observability, points: 5, lesson: pods/probes }
world: { nodes: 1, seed: 8 }
scene:
  apply: [scene/oven.yaml]
tasks:
  hot:
    keep:
      - { object: { resource: deployments.apps, name: oven }, paths: ["spec.template.spec.containers[0].command"], replaceable: true, message: command-changed }
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: deployments.apps, name: oven }, where: { status.readyReplicas: 2, status.updatedReplicas: 2, status.replicas: 2 }, message: cold }
        - { absent: { resource: pods, labels: { app: oven } }, where: { "status.containerStatuses[0].restartCount": ">=1" }, message: restarted }
  customers:
    keep:
      - { object: { resource: deployments.apps, name: oven }, paths: ["spec.template.spec.containers[0].command"], replaceable: true, message: command-changed }
    mode: eventually
    weight: 2
    when: kubectl exec deploy/oven -- rm /www/bread
    within: 20
    check:
      all:
        - { object: { resource: deployments.apps, name: oven }, where: { status.readyReplicas: 1 }, message: no-bread }
        - { absent: { resource: pods, labels: { app: oven } }, where: { "status.containerStatuses[0].restartCount": ">=1" }, message: restarted }
  fire:
    keep:
      - { object: { resource: deployments.apps, name: oven }, paths: ["spec.template.spec.containers[0].command"], replaceable: true, message: command-changed }
    mode: eventually
    weight: 2
    when: kubectl exec deploy/oven -- rm /www/fire
    within: 25
    check:
      count: { resource: pods, labels: { app: oven } }
      where: { "status.containerStatuses[0].restartCount": 1 }
      min: 1
      max: 1
      message: still-out
