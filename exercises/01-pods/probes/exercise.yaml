id: pods/probes
level: fix
minutes: 15
world: { nodes: 2, seed: 9 }
scene:
  apply: [scene/cafe.yaml]
  verify:
    - { object: { resource: deployments.apps, name: cakes }, where: { status.readyReplicas: 1 } }
    - { object: { resource: deployments.apps, name: coffee }, where: { spec.replicas: 1 } }
tasks:
  coffee-lives:
    mode: eventually
    within: 150
    weight: 3
    keep:
      - { object: { resource: deployments.apps, name: coffee }, paths: ["spec.template.spec.containers[0].command"], replaceable: true, message: command-changed }
      - { object: { resource: deployments.apps, name: coffee }, paths: ["spec.template.spec.containers[0].livenessProbe.exec"], replaceable: true, message: probe-gone }
    check:
      all:
        - object: { resource: deployments.apps, name: coffee }
          where: { "spec.template.spec.containers[0].livenessProbe": present }
          message: probe-gone
        - object: { resource: pods, labels: { app: coffee } }
          where:
            metadata.deletionTimestamp: absent
            "status.containerStatuses[0].restartCount": 0
            "status.containerStatuses[0].started": true
            "status.conditions[type=Ready].status": "True"
          message: still-killed
  cakes-asked:
    mode: level
    weight: 2
    check:
      all:
        - object: { resource: deployments.apps, name: cakes }
          where: { "spec.template.spec.containers[0].readinessProbe": present }
          message: no-readiness-probe
        - object: { resource: deployments.apps, name: cakes }
          where: { status.updatedReplicas: 1, status.readyReplicas: 1, status.replicas: 1 }
          message: probe-fails
  which-one:
    mode: answer
    check: { oneOf: [readiness, readinessProbe, readiness probe, the readiness probe, 就绪, 就绪探针], message: not-that }
