id: workloads/rollouts
level: fix
minutes: 25
world: { nodes: 3, seed: 14 }
scene:
  apply: [shop/db.yaml, shop/web-service.yaml, scene/web.yaml, scene/client.yaml]
  command: >-
    sleep 5
  verify:
    - { object: { resource: deployments.apps, name: web }, where: { status.readyReplicas: 4 } }
    - { object: { resource: pods, name: client }, where: { status.phase: Running } }
protect: true
tasks:
  zero-downtime:
    mode: throughout
    when: kubectl rollout restart deployment/web
    within: 75
    weight: 3
    keep:
      - { object: { resource: deployments.apps, name: web }, paths: [spec.replicas, "spec.template.spec.containers[0].command"], replaceable: true }
    check:
      all:
        - { absent: { resource: deployments.apps, name: web }, where: { spec.paused: true }, message: paused }
        - { reach: "web:80", from: { name: client }, message: request-failed }
        - count: { resource: pods, labels: { app: web } }
          where: { "status.conditions[type=Ready].status": "True", metadata.deletionTimestamp: absent }
          min: 4
          message: too-few-ready
        # With so late a probe, no old Pod may stop before the trial ends.
        - any:
            - { absent: { resource: deployments.apps, name: web }, where: { "spec.template.spec.containers[*].readinessProbe.initialDelaySeconds": ">=60" } }
            - { object: { resource: deployments.apps, name: web }, where: { "spec.template.spec.containers[*].lifecycle.preStop": present } }
          message: no-pause
  progress-deadline:
    mode: eventually
    when: kubectl set image deployment/web '*=wordpress:9.6'
    within: 90
    weight: 2
    check:
      all:
        - object: { resource: deployments.apps, name: web }
          where: { "status.conditions[type=Progressing].reason": ProgressDeadlineExceeded }
          message: no-deadline
        - { object: { resource: deployments.apps, name: web }, where: { spec.progressDeadlineSeconds: 60 } }
  update-image:
    mode: level
    needs: [zero-downtime]
    check:
      all:
        - { container: { resource: deployments.apps, name: web }, image: "wordpress:6.9" }
        - object: { resource: deployments.apps, name: web }
          where: { status.updatedReplicas: 4, status.readyReplicas: 4, status.replicas: 4 }
          message: not-updated
        - { routes: { name: web }, to: { labels: { app: web } } }
