id: pods/several-containers
level: do
minutes: 20
world: { nodes: 2, seed: 5 }
scene:
  apply: [scene/newspaper.yaml, scene/edition.yaml]
  verify:
    - { object: { resource: jobs.batch, name: edition }, where: { status.active: 1 } }
    - object: { resource: pods, labels: { app: kiosk } }
      where: { "status.containerStatuses[0].restartCount": ">=1" }
protect: true
tasks:
  kiosk:
    mode: eventually
    when: kubectl rollout restart deployment/archive deployment/kiosk
    within: 60
    weight: 2
    keep:
      - { object: { resource: deployments.apps, name: kiosk }, paths: ["spec.template.spec.containers[0].command"], replaceable: true, message: command-changed }
      - { object: { resource: deployments.apps, name: archive }, paths: [spec.replicas, spec.strategy, spec.template.spec], replaceable: true, message: dependency-changed }
      - { object: { resource: services, name: archive }, paths: [spec.selector, spec.ports], replaceable: true }
    check:
      all:
        - object: { resource: pods, labels: { app: kiosk } }
          where:
            metadata.deletionTimestamp: absent
            "status.conditions[type=Ready].status": "True"
            "status.containerStatuses[0].restartCount": 0
          message: restarted
        - { object: { resource: deployments.apps, name: kiosk }, where: { status.unavailableReplicas: absent }, message: restarted }
        - command: kubectl get deployment kiosk -o json | jq -c '.spec.template.spec.initContainers[]? | [.command, .args, .env, .startupProbe]'
          contains: archive
          message: no-request
  same-desk:
    mode: eventually
    within: 30
    weight: 2
    check: { command: "kubectl logs job/edition -c courier", contains: "page 1\npage 2\npage 3\npage 4", message: file-not-shared }
  edition:
    mode: eventually
    within: 30
    weight: 2
    needs: [same-desk]
    check:
      all:
        - { object: { resource: jobs.batch, name: edition }, where: { status.succeeded: 1 }, message: job-incomplete }
        - object: { resource: jobs.batch, name: edition }
          where: { "spec.template.spec.initContainers[name=courier].restartPolicy": Always }
          message: no-sidecar
        - { container: { resource: jobs.batch, name: edition }, named: printer }
