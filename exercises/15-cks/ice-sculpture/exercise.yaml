id: cks/ice-sculpture
level: exam
minutes: 6
exam: { domain: runtime, points: 6, lesson: security/pod-security }
world: { nodes: 1, seed: 14 }
scene:
  apply: [scene/ice.yaml]
tasks:
  frozen:
    mode: eventually
    within: 15
    weight: 2
    check: { command: "kubectl exec deploy/swan -- sh -c 'echo melted > /srv/swan'", contains: Read-only file system, message: soft }
  notes:
    mode: eventually
    within: 15
    weight: 2
    needs: [frozen]
    check: { command: kubectl exec deploy/swan -- tail -n 1 /notes/today, contains: still cold, message: no-notes }
