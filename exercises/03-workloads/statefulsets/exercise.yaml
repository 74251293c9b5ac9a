id: workloads/statefulsets
level: fix
minutes: 25
world: { nodes: 1, seed: 18 }
scene:
  apply: [scene/hotel.yaml]
  verify:
    - { object: { resource: statefulsets.apps, name: room }, where: { status.readyReplicas: 2 } }
    - { absent: { resource: services, name: hotel } }
tasks:
  by-name:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: services, name: hotel }, where: { spec.selector.app: hotel }, message: no-porter }
        - { object: { resource: services, name: hotel }, where: { spec.clusterIP: None }, message: one-address }
  third-room:
    keep:
      - { object: { resource: persistentvolumeclaims, labels: { app: hotel } } }
    mode: eventually
    within: 60
    check:
      object: { resource: statefulsets.apps, name: room }
      where: { spec.replicas: 3, status.readyReplicas: 3 }
      message: no-room
  painted:
    mode: eventually
    within: 60
    weight: 2
    needs: [third-room]
    check:
      all:
        - object: { resource: pods, name: room-2 }
          where: { "spec.containers[0].image": "nginx:1.28", status.phase: Running }
          message: old-paint
        - object: { resource: statefulsets.apps, name: room }
          where: { "spec.template.spec.containers[0].image": "nginx:1.28" }
          message: template-unchanged
        - { object: { resource: pods, name: room-1 }, where: { "spec.containers[0].image": "nginx:1.27" }, message: woken }
        - { object: { resource: pods, name: room-0 }, where: { "spec.containers[0].image": "nginx:1.27" }, message: woken }
  luggage:
    mode: answer
    check: { oneOf: [wardrobe-room-1, pvc/wardrobe-room-1, persistentvolumeclaim/wardrobe-room-1], message: wrong-claim }
