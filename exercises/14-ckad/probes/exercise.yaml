id: ckad/probes
level: exam
minutes: 6
exam: { domain: observability, points: 5, lesson: pods/probes }
world: { nodes: 1, seed: 8 }
scene:
  apply: [scene/oven.yaml]
protect: true
tasks:
  hot:
    keep:
      - { object: { resource: deployments.apps, name: oven }, paths: ["spec.template.spec.containers[0].command"], replaceable: true, message: command-changed }
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: deployments.apps, name: oven } }
        - { object: { resource: deployments.apps, name: oven }, where: { status.readyReplicas: 2, status.updatedReplicas: 2, status.replicas: 2 }, message: cold }
        - { absent: { resource: pods, labels: { app: oven } }, where: { "status.containerStatuses[0].restartCount": ">=1" }, message: restarted }
  customers:
    keep:
      - { object: { resource: deployments.apps, name: oven }, paths: ["spec.template.spec.containers[0].command"], replaceable: true, message: command-changed }
    mode: eventually
    weight: 2
    when: kubectl exec deploy/oven -- rm /www/bread
    within: 23
    check:
      all:
        - { object: { resource: deployments.apps, name: oven } }
        - { object: { resource: deployments.apps, name: oven }, where: { status.readyReplicas: 1 }, message: no-bread }
        - { absent: { resource: pods, labels: { app: oven } }, where: { "status.containerStatuses[0].restartCount": ">=1" }, message: restarted }
        - { routes: { name: oven }, to: { labels: { app: oven } }, port: 80, targetPort: 8080 }
        # The simulation starts at one point of the probe's period. This is the worst case.
        - command: kubectl get deployment oven -o json | jq '.spec.template.spec.containers[0].readinessProbe | .periodSeconds * .failureThreshold <= 20'
          contains: "true"
          message: slow-readiness
  fire:
    keep:
      - { object: { resource: deployments.apps, name: oven }, paths: ["spec.template.spec.containers[0].command"], replaceable: true, message: command-changed }
    mode: eventually
    weight: 2
    when: kubectl exec deploy/oven -- rm /www/fire
    within: 25
    check:
      all:
        - count: { resource: pods, labels: { app: oven } }
          where: { "status.containerStatuses[0].restartCount": 1 }
          min: 1
          max: 1
          message: still-out
        # The simulation starts at one point of the probe's period. This is the worst case.
        - command: kubectl get deployment oven -o json | jq '.spec.template.spec.containers[0].livenessProbe | .periodSeconds * .failureThreshold <= 20'
          contains: "true"
          message: slow-liveness
