id: api/apply
level: fix
minutes: 20
world: { nodes: 2, seed: 9 }
scene:
  apply: [scene/conductor.yaml, scene/choir.yaml, scene/hall.yaml]
  verify:
    - { object: { resource: deployments.apps, name: choir }, where: { status.readyReplicas: 3 } }
tasks:
  singers:
    mode: throughout
    when: kubectl apply -f scene/choir.yaml
    within: 20
    weight: 3
    check:
      all:
        - count: { resource: pods, labels: { app: choir } }
          where: { "status.conditions[type=Ready].status": "True", metadata.deletionTimestamp: absent }
          min: 3
          message: scaled-down
        - { object: { resource: horizontalpodautoscalers.autoscaling, name: conductor }, where: { spec.minReplicas: 3 }, message: no-autoscaler }
        - command: grep -Ec '^[^#]*replicas:' scene/choir.yaml | sed 's/^/count=/'
          contains: count=0
          message: fixed-replicas
  robes:
    mode: eventually
    when: kubectl apply -f scene/choir.yaml
    within: 20
    weight: 2
    check:
      all:
        - { count: { resource: pods, labels: { app: choir } }, where: { metadata.labels.robe: red }, min: 3, message: label-missing }
        - command: kubectl create --dry-run=client -f scene/choir.yaml -o jsonpath='robe={.spec.template.metadata.labels.robe}'
          contains: robe=red
          message: not-in-template
  poster:
    mode: level
    weight: 2
    check:
      object: { resource: cronjobs.batch, name: poster }
      where: { spec.schedule: 0 18 * * * }
