id: cks/beehive
level: exam
minutes: 5
exam: { domain: system, points: 5, lesson: security/pod-security }
world: { nodes: 1, seed: 6 }
scene:
  apply: [scene/beehive.yaml]
protect: true
tasks:
  filtered:
    mode: eventually
    within: 10
    weight: 2
    keep:
      - object: { resource: deployments.apps, name: beehive }
        paths:
          - "spec.template.spec.containers[name=main].image"
          - "spec.template.spec.containers[name=main].command"
          - "spec.template.spec.containers[name=main].args"
        replaceable: true
    check:
      all:
        - any:
            - object: { resource: deployments.apps, name: beehive }
              where: { "spec.template.spec.containers[name=main].securityContext.seccompProfile.type": RuntimeDefault }
            - object: { resource: deployments.apps, name: beehive }
              where:
                spec.template.spec.securityContext.seccompProfile.type: RuntimeDefault
                "spec.template.spec.containers[name=main].securityContext.seccompProfile": absent
          message: unfiltered
        - absent: { resource: deployments.apps, name: beehive }
          where: { "spec.template.spec.containers[name=main].securityContext.privileged": true }
          message: privileged
        - object: { resource: deployments.apps, name: beehive }
          where: { status.replicas: 1, status.updatedReplicas: 1, status.readyReplicas: 1 }
          message: not-ready
  powers:
    mode: eventually
    within: 10
    weight: 2
    keep:
      - object: { resource: deployments.apps, name: beehive }
        paths:
          - "spec.template.spec.containers[name=main].image"
          - "spec.template.spec.containers[name=main].command"
          - "spec.template.spec.containers[name=main].args"
        replaceable: true
    check:
      all:
        - object: { resource: deployments.apps, name: beehive }
          where:
            "spec.template.spec.containers[name=main].securityContext.capabilities.drop": "*ALL*"
            "spec.template.spec.containers[name=main].securityContext.capabilities.add[0]": absent
          message: capable
        - absent: { resource: deployments.apps, name: beehive }
          where: { "spec.template.spec.containers[name=main].securityContext.privileged": true }
          message: privileged
        - object: { resource: deployments.apps, name: beehive }
          where: { status.replicas: 1, status.updatedReplicas: 1, status.readyReplicas: 1 }
          message: not-ready
