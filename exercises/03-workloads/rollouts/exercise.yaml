id: workloads/rollouts
level: fix
minutes: 25
world: { nodes: 3, seed: 14 }
scene:
  apply: [scene/radio.yaml]
  verify:
    - { object: { resource: deployments.apps, name: radio }, where: { status.readyReplicas: 4 } }
    - { object: { resource: pods, name: listener }, where: { status.phase: Running } }
protect: true
tasks:
  never-silent:
    mode: throughout
    when: kubectl rollout restart deployment/radio
    within: 75
    weight: 3
    keep:
      - { object: { resource: deployments.apps, name: radio }, paths: [spec.replicas, "spec.template.spec.containers[0].command"], replaceable: true }
    check:
      all:
        - { absent: { resource: deployments.apps, name: radio }, where: { spec.paused: true }, message: paused }
        - { reach: "radio:80", from: { name: listener }, message: request-failed }
        - count: { resource: pods, labels: { app: radio } }
          where: { "status.conditions[type=Ready].status": "True", metadata.deletionTimestamp: absent }
          min: 4
          message: too-few-ready
  alarm:
    mode: eventually
    when: kubectl set image deployment/radio '*=nginx:oops'
    within: 90
    weight: 2
    check:
      all:
        - object: { resource: deployments.apps, name: radio }
          where: { "status.conditions[type=Progressing].reason": ProgressDeadlineExceeded }
          message: no-deadline
        - { object: { resource: deployments.apps, name: radio }, where: { spec.progressDeadlineSeconds: 60 } }
  new-song:
    mode: level
    needs: [never-silent]
    check:
      all:
        - { container: { resource: deployments.apps, name: radio }, image: "nginx:1.28" }
        - object: { resource: deployments.apps, name: radio }
          where: { status.updatedReplicas: 4, status.readyReplicas: 4, status.replicas: 4 }
          message: not-updated
        - { routes: { name: radio }, to: { labels: { app: radio } } }
