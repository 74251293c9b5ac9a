id: storage/classes-and-recovery
level: fix
minutes: 25
world: { nodes: 3, seed: 37 }
scene:
  apply: [scene/ledger.yaml]
  verify:
    - { object: { resource: persistentvolumeclaims, name: data-ledger-0 }, where: { status.phase: Pending } }
    - { absent: { resource: csidrivers.storage.k8s.io, name: disk.csi.example.com } }
protect: true
tasks:
  install-driver:
    keep:
      - { object: { resource: persistentvolumeclaims, name: data-ledger-0 } }
    mode: eventually
    within: 60
    weight: 2
    check:
      all:
        - object: { resource: persistentvolumeclaims, name: data-ledger-0 }
          where: { status.phase: Bound }
          message: not-bound
        - { object: { resource: statefulsets.apps, name: ledger }, where: { status.readyReplicas: 1 }, message: no-replica }
        - { object: { resource: csidrivers.storage.k8s.io, name: disk.csi.example.com } }
  default:
    mode: level
    check:
      object: { resource: storageclasses.storage.k8s.io, name: disk }
      where: { 'metadata.annotations["storageclass.kubernetes.io/is-default-class"]': "true" }
      message: not-the-default
  expand:
    keep:
      - { object: { resource: persistentvolumeclaims, name: data-ledger-0 } }
    mode: eventually
    within: 60
    check:
      object: { resource: persistentvolumeclaims, name: data-ledger-0 }
      where: { status.capacity.storage: 2Gi }
      message: wrong-capacity
  node-failure:
    keep:
      - { object: { resource: statefulsets.apps, name: ledger }, paths: [spec.template.spec.containers], replaceable: true }
      - { object: { resource: persistentvolumeclaims, name: data-ledger-0 } }
    mode: level
    weight: 3
    check:
      all:
        - object: { resource: nodes, name: node-2 }
          where: { "status.conditions[type=Ready].status": Unknown }
          message: node-not-down
        - { command: ssh node-2 echo powered-on, contains: powered-on, not: true, message: node-not-down }
        - object: { resource: nodes, name: node-2 }
          where: { "spec.taints[key=node.kubernetes.io/out-of-service].effect": NoExecute }
          message: no-taint
        - { absent: { resource: pods, name: ledger-0 }, where: { spec.nodeName: node-2 }, message: still-there }
        - object: { resource: pods, name: ledger-0 }
          where: { "status.conditions[type=Ready].status": "True" }
          message: pod-not-ready
        - object: { resource: pods, name: ledger-0 }
          where: { "spec.volumes[name=data].persistentVolumeClaim.claimName": data-ledger-0 }
