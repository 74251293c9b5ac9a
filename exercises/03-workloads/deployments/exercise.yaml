id: workloads/deployments
level: do
minutes: 15
world: { nodes: 3, seed: 5 }
tasks:
  four-replicas:
    mode: edge
    weight: 2
    check:
      object: { resource: deployments.apps, name: web }
      where: { spec.replicas: 4, status.readyReplicas: 4 }
  six-replicas:
    mode: level
    weight: 2
    needs: [four-replicas]
    check:
      object: { resource: deployments.apps, name: web }
      where: { spec.replicas: 6, status.readyReplicas: 6 }
      message: not-six
  pod-killed:
    mode: edge
    needs: [four-replicas]
    check: { deleted: { resource: pods, labels: { app: web } } }
  node-lost:
    mode: edge
    needs: [four-replicas]
    check:
      object: { resource: nodes, name: node-2 }
      where: { "status.conditions[type=Ready].status": Unknown }
      message: node-still-ready
  healed:
    mode: eventually
    within: 420
    needs: [six-replicas, pod-killed, node-lost]
    check: { count: { resource: pods, labels: { app: web } }, where: { status.phase: Running, metadata.deletionTimestamp: absent }, min: 6 }
  who-did-what:
    mode: answer
    check:
      oneOf:
        - deployment replicaset scheduler kubelet endpointslice
      message: wrong-order
