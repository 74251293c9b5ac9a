id: ckad/canary
level: exam
minutes: 7
exam: { domain: deployment, points: 7 }
world: { nodes: 1, seed: 4 }
scene:
  apply: [scene/kiosk.yaml]
  holds:
    - { typed: kubectl exec reader -- curl -s http://kiosk, shows: the morning paper }
tasks:
  share:
    mode: level
    weight: 4
    check:
      all:
        - object: { resource: deployments.apps, name: kiosk-evening }
          where: { status.readyReplicas: 2 }
          says: not-two
        - { object: { resource: deployments.apps, name: kiosk }, where: { status.readyReplicas: 6 }, says: not-six }
        - { typed: "kubectl exec reader -- sh -c 'for i in $(seq 40); do curl -s http://kiosk; done'", shows: the evening paper, says: nobody-reads }
        - { typed: "kubectl exec reader -- sh -c 'for i in $(seq 40); do curl -s http://kiosk; done'", shows: the morning paper, says: only-evening }
  gently:
    mode: throughout
    weight: 3
    when: kubectl rollout restart deployment kiosk
    within: 15
    check:
      all:
        - { object: { resource: deployments.apps, name: kiosk }, where: { status.readyReplicas: ">=6" }, says: too-few }
        - count: { resource: pods, labels: { app: kiosk, paper: morning } }
          where: { metadata.deletionTimestamp: absent }
          most: 7
          says: too-many
