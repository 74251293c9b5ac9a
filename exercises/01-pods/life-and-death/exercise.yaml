id: pods/life-and-death
level: fix
minutes: 15
world: { nodes: 2, seed: 8 }
scene:
  apply: [scene/tower.yaml]
  verify:
    - { object: { resource: pods, name: letter }, where: { status.phase: Succeeded } }
    - { object: { resource: deployments.apps, name: clock }, where: { spec.replicas: 1 } }
tasks:
  what-is-missing:
    mode: answer
    check: { oneOf: [ZONE, $ZONE], message: not-in-the-log }
  clock-goes:
    mode: eventually
    within: 60
    weight: 2
    check:
      object: { resource: pods, labels: { app: clock } }
      where: { "status.conditions[type=Ready].status": "True", "spec.containers[0].env[name=ZONE].value": present }
      message: clock-stands
  bell-rings:
    mode: eventually
    within: 60
    weight: 2
    check:
      object: { resource: deployments.apps, name: bell }
      where: { status.readyReplicas: 1, "spec.template.spec.containers[0].image": "*nginx*" }
      message: bell-silent
  letter-kept:
    mode: answer
    check: { oneOf: ["no", "No", 没有, 不是, 否], message: letter-is-fine }
