id: scheduling/inside-the-scheduler
level: explain
minutes: 25
world: { nodes: 3, seed: 22 }
scene:
  apply: [scene/harbour.yaml]
  verify:
    - { object: { resource: pods, labels: { ship: ferry } }, where: { status.phase: Pending } }
    - { object: { resource: pods, labels: { ship: tanker } }, where: { status.phase: Pending } }
    - { count: { resource: pods, labels: { ship: yacht } }, where: { status.phase: Pending }, min: 1, max: 1 }
protect: true
tasks:
  ferry:
    mode: eventually
    within: 20
    weight: 2
    check:
      all:
        - { object: { resource: deployments.apps, name: ferry }, where: { spec.template.spec.nodeName: absent }, message: by-hand }
        - { object: { resource: deployments.apps, name: ferry }, where: { status.readyReplicas: 1, status.replicas: 1 }, message: not-scheduled }
  tanker:
    mode: eventually
    within: 20
    check:
      all:
        - { object: { resource: deployments.apps, name: tanker }, where: { spec.template.spec.nodeName: absent }, message: by-hand }
        - object: { resource: deployments.apps, name: tanker }
          where: { "spec.template.spec.containers[0].resources.requests.memory": 40Mi, status.readyReplicas: 1, status.replicas: 1 }
          message: too-deep
  yacht:
    mode: eventually
    within: 20
    weight: 2
    check:
      all:
        - { object: { resource: deployments.apps, name: yacht }, where: { status.readyReplicas: 4, status.replicas: 4 }, message: one-at-sea }
        - object: { resource: deployments.apps, name: yacht }
          where:
            "spec.template.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].podAffinityTerm.topologyKey": kubernetes.io/hostname
          message: any-pier
        - any:
            - object: { resource: deployments.apps, name: yacht }
              where:
                "spec.template.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].podAffinityTerm.labelSelector.matchLabels.ship": yacht
            - object: { resource: deployments.apps, name: yacht }
              where:
                "spec.template.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].podAffinityTerm.labelSelector.matchExpressions[key=ship].operator": In
                "spec.template.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].podAffinityTerm.labelSelector.matchExpressions[key=ship].values[0]": yacht
          message: any-pier
        - object: { resource: deployments.apps, name: yacht }
          where: { "spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]": absent }
        - { object: { resource: deployments.apps, name: yacht }, where: { spec.template.spec.nodeName: absent }, message: by-hand }
  seaplane:
    mode: answer
    weight: 2
    check: { equals: { resource: pods, name: seaplane }, path: spec.nodeName, message: elsewhere }
