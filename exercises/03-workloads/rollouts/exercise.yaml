id: workloads/rollouts
level: fix
minutes: 25
world: { nodes: 3, seed: 14 }
scene:
  apply: [scene/storefront.yaml]
  verify:
    - { object: { resource: deployments.apps, name: storefront }, where: { status.readyReplicas: 4 } }
    - { object: { resource: pods, name: client }, where: { status.phase: Running } }
protect: true
tasks:
  zero-downtime:
    mode: throughout
    when: kubectl rollout restart deployment/storefront
    within: 75
    weight: 3
    keep:
      - { object: { resource: deployments.apps, name: storefront }, paths: [spec.replicas, "spec.template.spec.containers[0].command"], replaceable: true }
    check:
      all:
        - { absent: { resource: deployments.apps, name: storefront }, where: { spec.paused: true }, message: paused }
        - { reach: "storefront:80", from: { name: client }, message: request-failed }
        - count: { resource: pods, labels: { app: storefront } }
          where: { "status.conditions[type=Ready].status": "True", metadata.deletionTimestamp: absent }
          min: 4
          message: too-few-ready
  progress-deadline:
    mode: eventually
    when: kubectl set image deployment/storefront '*=nginx:oops'
    within: 90
    weight: 2
    check:
      all:
        - object: { resource: deployments.apps, name: storefront }
          where: { "status.conditions[type=Progressing].reason": ProgressDeadlineExceeded }
          message: no-deadline
        - { object: { resource: deployments.apps, name: storefront }, where: { spec.progressDeadlineSeconds: 60 } }
  update-image:
    mode: level
    needs: [zero-downtime]
    check:
      all:
        - { container: { resource: deployments.apps, name: storefront }, image: "nginx:1.28" }
        - object: { resource: deployments.apps, name: storefront }
          where: { status.updatedReplicas: 4, status.readyReplicas: 4, status.replicas: 4 }
          message: not-updated
        - { routes: { name: storefront }, to: { labels: { app: storefront } } }
