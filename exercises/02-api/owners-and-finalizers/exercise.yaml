id: api/owners-and-finalizers
level: fix
minutes: 15
world: { nodes: 2, seed: 14 }
scene:
  apply: [scene/house.yaml]
  verify:
    - { object: { resource: deployments.apps, name: lamps }, where: { status.readyReplicas: 2 } }
    - { object: { resource: configmaps, namespace: cellar, name: wine }, where: { "metadata.finalizers[0]": present } }
tasks:
  plan-gone:
    mode: level
    check: { absent: { resource: deployments.apps, name: lamps }, message: deployment-exists }
  lamps-burn:
    mode: always
    weight: 2
    needs: [plan-gone]
    check:
      object: { resource: pods, labels: { app: lamps } }
      where: { metadata.deletionTimestamp: absent }
      message: pod-deleted
  receipt:
    mode: edge
    weight: 2
    check:
      all:
        - object: { resource: configmaps, name: receipt }
          where: { "metadata.ownerReferences[name=sofa].uid": present }
          message: no-owner
        - { deleted: { resource: configmaps, name: sofa }, message: sofa-there }
        - { deleted: { resource: configmaps, name: receipt }, message: receipt-there }
  who-holds:
    mode: answer
    check:
      equals: { resource: configmaps, namespace: cellar, name: wine }
      path: "metadata.finalizers[0]"
      message: not-that
  cellar-gone:
    mode: level
    weight: 2
    check:
      all:
        - { absent: { resource: namespaces, name: cellar }, message: cellar-there }
        - { absent: { resource: configmaps, namespace: cellar, name: wine }, message: wine-left }
