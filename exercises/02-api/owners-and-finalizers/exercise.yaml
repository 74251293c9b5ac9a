id: api/owners-and-finalizers
level: fix
minutes: 15
world: { nodes: 2, seed: 14 }
scene:
  apply: [scene/house.yaml]
  verify:
    - { object: { resource: deployments.apps, name: lamps }, where: { status.readyReplicas: 2 } }
    - { object: { resource: configmaps, namespace: cellar, name: wine }, where: { "metadata.finalizers[0]": present } }
protect: { except: [{ resource: serviceaccounts, namespace: cellar }] }
tasks:
  plan-gone:
    mode: level
    check: { absent: { resource: deployments.apps, name: lamps }, message: deployment-exists }
  lamps-burn:
    mode: level
    weight: 2
    needs: [plan-gone]
    keep:
      - { object: { resource: pods, labels: { app: lamps } } }
    check: { count: { resource: pods, labels: { app: lamps } }, where: { status.phase: Running }, min: 2 }
  receipt:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: configmaps, name: sofa }, message: configmap-missing }
        - { object: { resource: configmaps, name: receipt }, message: configmap-missing }
        - object: { resource: configmaps, name: receipt }
          where: { "metadata.ownerReferences[name=sofa].uid": present }
          message: no-owner
        - command: kubectl delete configmap sofa && sleep 5 && kubectl get configmap receipt
          contains: '"receipt" not found'
          message: not-collected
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
