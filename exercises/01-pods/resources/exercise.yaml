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
protect: true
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
        - { object: { resource: deployments.apps, name: painter }, where: { status.unavailableReplicas: absent }, message: still-killed }
  sculptor:
    mode: eventually
    within: 30
    weight: 2
    check:
      all:
        - { object: { resource: deployments.apps, name: sculptor }, where: { status.readyReplicas: ">=1", status.unavailableReplicas: absent }, message: not-scheduled }
        - object: { resource: pods, labels: { app: sculptor } }
          where: { metadata.deletionTimestamp: absent, status.phase: Running, status.qosClass: Guaranteed }
          message: no-guarantee
        - command: kubectl get deployment sculptor -o jsonpath='{.spec.template.spec.containers[0].resources.limits.cpu}' | grep -Eq '^([1-4]?[0-9]?[0-9]|500)m$' && echo fits
          contains: fits
          message: too-much-cpu
        - { object: { resource: deployments.apps, name: poet }, where: { spec.replicas: ">=1" } }
  first-to-go:
    mode: answer
    check: { choice: poet, options: [painter, sculptor, poet] }
