id: pods/life-and-death
level: fix
minutes: 15
world: { nodes: 2, seed: 8 }
scene:
  apply: [scene/tower.yaml]
  verify:
    - { object: { resource: pods, name: letter }, where: { status.phase: Succeeded } }
    - { object: { resource: deployments.apps, name: clock }, where: { spec.replicas: 1 } }
protect: true
tasks:
  what-is-missing:
    mode: answer
    check: { oneOf: [ZONE, $ZONE], message: not-in-the-log }
  clock-goes:
    mode: eventually
    within: 60
    weight: 2
    keep:
      - { object: { resource: deployments.apps, name: clock }, paths: ["spec.template.spec.containers[0].command"], replaceable: true, message: command-changed }
    check:
      all:
        - { object: { resource: deployments.apps, name: clock }, where: { status.readyReplicas: ">=1", status.unavailableReplicas: absent }, message: variable-missing }
        - { command: 'kubectl exec deployment/clock -- sh -c ''echo "${ZONE:+zone-is-set}"''', contains: zone-is-set, message: variable-missing }
  bell-rings:
    mode: eventually
    within: 60
    weight: 2
    check:
      all:
        - object: { resource: deployments.apps, name: bell }
          where: { status.readyReplicas: ">=1", status.unavailableReplicas: absent, "spec.template.spec.containers[0].image": "*nginx*" }
          message: image-invalid
        - absent: { resource: deployments.apps, name: bell }
          where: { "spec.template.spec.containers[0].image": "*:1.72" }
          message: image-invalid
  letter-kept:
    mode: answer
    check: { choice: "no", options: ["yes", "no"], accept: ["n", "false", 没有, 不是, 否, 没有失败] }
