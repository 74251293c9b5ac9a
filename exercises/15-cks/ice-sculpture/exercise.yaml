id: cks/ice-sculpture
level: exam
minutes: 6
exam: { domain: runtime, points: 6 }
world: { nodes: 1, seed: 14 }
scene:
  apply: [scene/ice.yaml]
tasks:
  frozen:
    mode: eventually
    within: 15
    weight: 2
    check: { typed: "kubectl exec deploy/swan -- sh -c 'echo melted > /srv/swan'", shows: Read-only file system, says: soft }
  notes:
    mode: eventually
    within: 15
    weight: 2
    needs: [frozen]
    check: { typed: kubectl exec deploy/swan -- tail -n 1 /notes/today, shows: still cold, says: no-notes }
