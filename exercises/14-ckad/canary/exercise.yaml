id: ckad/canary
level: exam
minutes: 7
exam: { domain: deployment, points: 7, lesson: workloads/canary }
world: { nodes: 1, seed: 4 }
scene:
  apply: [scene/kiosk.yaml]
  verify:
    - { command: kubectl exec reader -- curl -s http://kiosk, contains: the morning paper }
tasks:
  share:
    keep:
      - { object: { resource: resourcequotas, name: square }, paths: [spec.hard] }
      - { object: { resource: services, name: kiosk }, paths: [spec.selector], replaceable: true }
    mode: level
    weight: 4
    check:
      all:
        - object: { resource: deployments.apps, name: kiosk-evening }
          where: { status.readyReplicas: 2 }
          message: not-two
        - { object: { resource: deployments.apps, name: kiosk }, where: { status.readyReplicas: 6 }, message: not-six }
        - { command: "kubectl exec reader -- sh -c 'for i in $(seq 40); do curl -s http://kiosk; done'", contains: the evening paper, message: nobody-reads }
        - { command: "kubectl exec reader -- sh -c 'for i in $(seq 40); do curl -s http://kiosk; done'", contains: the morning paper, message: only-evening }
  gently:
    mode: throughout
    weight: 3
    when: kubectl rollout restart deployment kiosk
    within: 15
    check:
      all:
        - { object: { resource: deployments.apps, name: kiosk }, where: { status.readyReplicas: ">=6" }, message: too-few }
        - count: { resource: pods, labels: { app: kiosk, paper: morning } }
          where: { metadata.deletionTimestamp: absent }
          max: 7
          message: too-many
        # The quota hides a larger surge, so the field is checked too. 25% is the default.
        - { absent: { resource: deployments.apps, name: kiosk }, where: { spec.strategy.rollingUpdate.maxSurge: ">=2" }, message: surge-too-high }
        - { absent: { resource: deployments.apps, name: kiosk }, where: { spec.strategy.rollingUpdate.maxSurge: 25% }, message: surge-too-high }
