id: pods/resources
level: fix
minutes: 20
world: { nodes: 1, seed: 7 }
scene:
  apply: [scene/studio.yaml]
  verify:
    - object: { resource: pods, labels: { app: painter } }
      where: { "status.containerStatuses[0].lastState.terminated.reason": OOMKilled }
    - { object: { resource: pods, labels: { app: sculptor } }, where: { status.phase: Pending } }
tasks:
  painter:
    mode: eventually
    within: 60
    weight: 2
    keep:
      - { object: { resource: deployments.apps, name: painter }, paths: ["spec.template.spec.containers[0].command"], replaceable: true, message: command-changed }
    check:
      all:
        - object: { resource: deployments.apps, name: painter }
          where: { "spec.template.spec.containers[0].resources.limits.memory": present }
          message: no-limit
        - absent: { resource: deployments.apps, name: painter }
          where: { "spec.template.spec.containers[0].resources.limits.memory": "0" }
          message: no-limit
        - object: { resource: pods, labels: { app: painter } }
          where:
            metadata.deletionTimestamp: absent
            "status.conditions[type=Ready].status": "True"
            "status.containerStatuses[0].restartCount": 0
          message: still-killed
  sculptor:
    mode: eventually
    within: 30
    weight: 2
    check:
      all:
        - { object: { resource: deployments.apps, name: sculptor }, where: { status.readyReplicas: 1 }, message: not-scheduled }
        - object: { resource: pods, labels: { app: sculptor } }
          where: { metadata.deletionTimestamp: absent, status.phase: Running, status.qosClass: Guaranteed }
          message: no-guarantee
  first-to-go:
    mode: answer
    check: { oneOf: [poet, the poet, 诗人], message: not-that-one }
