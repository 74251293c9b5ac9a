id: storage/classes-and-recovery
level: fix
minutes: 25
world: { nodes: 3, seed: 37 }
scene:
  apply: [scene/db.yaml, shop/web-service.yaml, scene/web.yaml]
  verify:
    - { object: { resource: persistentvolumeclaims, name: data-db-0 }, where: { status.phase: Pending } }
    - { absent: { resource: csidrivers.storage.k8s.io, name: disk.csi.example.com } }
protect: true
tasks:
  install-driver:
    keep:
      - { object: { resource: persistentvolumeclaims, name: data-db-0 } }
    mode: level
    check:
      all:
        - { object: { resource: csidrivers.storage.k8s.io, name: disk.csi.example.com }, message: no-driver }
        - { object: { resource: csinodes.storage.k8s.io, name: node-1 }, where: { "spec.drivers[*].name": disk.csi.example.com }, message: no-driver }
  storage-class:
    keep:
      - { object: { resource: persistentvolumeclaims, name: data-db-0 } }
    mode: eventually
    within: 60
    weight: 3
    check:
      all:
        - { object: { resource: storageclasses.storage.k8s.io, name: orders }, where: { provisioner: disk.csi.example.com } }
        - { object: { resource: storageclasses.storage.k8s.io, name: orders }, where: { reclaimPolicy: Retain }, message: not-retained }
        - { object: { resource: storageclasses.storage.k8s.io, name: orders }, where: { volumeBindingMode: WaitForFirstConsumer }, message: bound-too-early }
        - { object: { resource: persistentvolumeclaims, name: data-db-0 }, where: { status.phase: Bound }, message: not-bound }
        - command: kubectl get pv $(kubectl get pvc data-db-0 -o jsonpath='{.spec.volumeName}') -o jsonpath='{.spec.persistentVolumeReclaimPolicy}'
          contains: Retain
          message: not-retained
  node-failure:
    keep:
      - { object: { resource: statefulsets.apps, name: db }, paths: ["spec.template.spec.containers[0].volumeMounts[name=data]"], replaceable: true }
      - { object: { resource: persistentvolumeclaims, name: data-db-0 } }
    mode: level
    weight: 3
    check:
      all:
        - object: { resource: nodes, name: node-2 }
          where: { "status.conditions[type=Ready].status": Unknown }
          message: node-not-down
        - { command: ssh node-2 echo powered-on, contains: powered-on, not: true, message: node-not-down }
        - object: { resource: nodes, name: node-2 }
          where: { "spec.taints[*].key": node.kubernetes.io/out-of-service, "spec.taints[*].effect": NoExecute }
          message: no-taint
        - { absent: { resource: pods, name: db-0 }, where: { spec.nodeName: node-2 }, message: still-there }
        - object: { resource: pods, name: db-0 }
          where: { "status.conditions[type=Ready].status": "True" }
          message: pod-not-ready
        - object: { resource: pods, name: db-0 }
          where: { "spec.volumes[name=data].persistentVolumeClaim.claimName": data-db-0 }
        - command: kubectl exec deploy/web -- curl -sI -m 3 http://web
          contains: 302 Found
          message: shop-closed
