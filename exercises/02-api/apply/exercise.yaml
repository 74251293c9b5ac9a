id: api/apply
level: fix
minutes: 20
world: { nodes: 2, seed: 9 }
scene:
  apply: [scene/conductor.yaml, scene/choir.yaml, scene/hall.yaml]
  files: [scene/poster.yaml]
  verify:
    - { object: { resource: deployments.apps, name: choir }, where: { status.readyReplicas: 3 } }
protect: true
tasks:
  singers:
    mode: throughout
    when: kubectl apply -f scene/choir.yaml
    within: 20
    weight: 3
    keep:
      - { object: { resource: horizontalpodautoscalers.autoscaling, name: conductor }, paths: [spec], replaceable: true, message: no-autoscaler }
      - { object: { resource: services, name: choir }, paths: [spec.selector, spec.ports] }
    check:
      all:
        - count: { resource: pods, labels: { app: choir } }
          where: { "status.conditions[type=Ready].status": "True", metadata.deletionTimestamp: absent }
          min: 3
          message: scaled-down
        - { object: { resource: horizontalpodautoscalers.autoscaling, name: conductor }, where: { spec.minReplicas: 3 }, message: no-autoscaler }
        - command: kubectl create --dry-run=client -f scene/choir.yaml -o jsonpath='{.kind}/{.metadata.name} replicas={.spec.replicas};'
          contains: Deployment/choir replicas=;
          message: fixed-replicas
  robes:
    mode: eventually
    within: 20
    weight: 2
    check:
      all:
        - command: kubectl create --dry-run=client -f scene/choir.yaml -o jsonpath='robe={.spec.template.metadata.labels.robe};'
          contains: robe=red;
          message: not-in-template
        - { object: { resource: deployments.apps, name: choir }, where: { spec.template.metadata.labels.robe: red }, message: not-applied }
        - { object: { resource: pods, labels: { app: choir, robe: red } }, where: { status.phase: Running }, message: label-missing }
  poster:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: cronjobs.batch, name: poster }, where: { spec.schedule: "0 18 * * *" } }
        - { container: { resource: cronjobs.batch, name: poster }, image: "busybox:1.36", executes: "echo 'Tonight: the choir'" }
        - command: kubectl apply --dry-run=server -f scene/poster.yaml -o name
          contains: cronjob.batch/poster
          message: file-outdated
