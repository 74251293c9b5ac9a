id: cks/ice-sculpture
level: exam
minutes: 6
exam: { domain: runtime, points: 6, lesson: security/pod-security }
world: { nodes: 1, seed: 14 }
scene:
  apply: [scene/ice.yaml]
protect: true
tasks:
  frozen:
    mode: level
    weight: 2
    keep:
      - object: { resource: deployments.apps, name: swan }
        paths:
          - "spec.template.spec.containers[name=main].image"
          - "spec.template.spec.containers[name=main].command"
          - "spec.template.spec.containers[name=main].args"
        replaceable: true
    check:
      object: { resource: deployments.apps, name: swan }
      where: { "spec.template.spec.containers[name=main].securityContext.readOnlyRootFilesystem": true }
      message: soft
  notes:
    mode: eventually
    within: 15
    weight: 2
    when: kubectl rollout restart deployment swan
    keep:
      - object: { resource: deployments.apps, name: swan }
        paths:
          - "spec.template.spec.containers[name=main].image"
          - "spec.template.spec.containers[name=main].command"
          - "spec.template.spec.containers[name=main].args"
        replaceable: true
    check:
      all:
        - any:
            - { object: { resource: deployments.apps, name: swan }, where: { "spec.template.spec.containers[name=main].securityContext.readOnlyRootFilesystem": true } }
            - { object: { resource: deployments.apps, name: swan }, where: { "spec.template.spec.containers[name=main].volumeMounts[0].mountPath": "/notes*" } }
          message: nothing-attempted
        - object: { resource: deployments.apps, name: swan }
          where: { status.replicas: 1, status.updatedReplicas: 1, status.readyReplicas: 1 }
          message: not-ready
        - { command: kubectl exec deploy/swan -- tail -n 1 /notes/today, contains: still cold, message: no-notes }
