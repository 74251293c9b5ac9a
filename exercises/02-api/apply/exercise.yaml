id: api/apply
level: fix
minutes: 20
world: { nodes: 2, seed: 9 }
scene:
  apply: [scene/autoscaler.yaml, scene/checkout.yaml, scene/service.yaml]
  files: [scene/daily-report.yaml]
  verify:
    - { object: { resource: deployments.apps, name: checkout }, where: { status.readyReplicas: 3 } }
protect: true
tasks:
  release-replicas:
    mode: throughout
    when: kubectl apply -f scene/checkout.yaml
    within: 20
    weight: 3
    keep:
      - { object: { resource: horizontalpodautoscalers.autoscaling, name: checkout-hpa }, paths: [spec], replaceable: true, message: no-autoscaler }
      - { object: { resource: services, name: checkout }, paths: [spec.selector, spec.ports] }
    check:
      all:
        - count: { resource: pods, labels: { app: checkout } }
          where: { "status.conditions[type=Ready].status": "True", metadata.deletionTimestamp: absent }
          min: 3
          message: scaled-down
        - { object: { resource: horizontalpodautoscalers.autoscaling, name: checkout-hpa }, where: { spec.minReplicas: 3 }, message: no-autoscaler }
        - command: kubectl create --dry-run=client -f scene/checkout.yaml -o jsonpath='{.kind}/{.metadata.name} replicas={.spec.replicas};'
          contains: Deployment/checkout replicas=;
          message: fixed-replicas
  add-label:
    mode: eventually
    within: 20
    weight: 2
    check:
      all:
        - command: kubectl create --dry-run=client -f scene/checkout.yaml -o jsonpath='team={.spec.template.metadata.labels.team};'
          contains: team=payments;
          message: not-in-template
        - { object: { resource: deployments.apps, name: checkout }, where: { spec.template.metadata.labels.team: payments }, message: not-applied }
        - { object: { resource: pods, labels: { app: checkout, team: payments } }, where: { status.phase: Running }, message: label-missing }
  migrate-api:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: cronjobs.batch, name: daily-report }, where: { spec.schedule: "0 18 * * *" } }
        - { container: { resource: cronjobs.batch, name: daily-report }, image: "busybox:1.36", executes: "echo 'Report sent'" }
        - command: kubectl apply --dry-run=server -f scene/daily-report.yaml -o name
          contains: cronjob.batch/daily-report
          message: file-outdated
