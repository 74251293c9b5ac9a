id: workloads/statefulsets
level: fix
minutes: 25
world: { nodes: 1, seed: 18 }
scene:
  apply: [scene/hotel.yaml]
  verify:
    - { object: { resource: statefulsets.apps, name: room }, where: { status.readyReplicas: 2 } }
    - { absent: { resource: services, name: hotel } }
protect: true
tasks:
  by-name:
    mode: eventually
    within: 30
    weight: 2
    check:
      all:
        - { object: { resource: services, name: hotel }, where: { spec.selector.app: hotel }, message: no-porter }
        - { object: { resource: services, name: hotel }, where: { spec.clusterIP: None }, message: one-address }
        - { routes: { name: hotel }, to: { labels: { app: hotel } } }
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
        - { container: { resource: pods, name: room-2 }, image: "nginx:1.28", message: old-paint }
        - { object: { resource: pods, name: room-2 }, where: { status.phase: Running }, message: old-paint }
        - { container: { resource: statefulsets.apps, name: room }, image: "nginx:1.28", message: template-unchanged }
        - { container: { resource: pods, name: room-1 }, image: "nginx:1.27", message: woken }
        - { container: { resource: pods, name: room-0 }, image: "nginx:1.27", message: woken }
        - any:
            - { object: { resource: statefulsets.apps, name: room }, where: { spec.updateStrategy.rollingUpdate.partition: ">=2" } }
            - { object: { resource: statefulsets.apps, name: room }, where: { spec.updateStrategy.type: OnDelete } }
          message: no-partition
  luggage:
    mode: answer
    check: { oneOf: [wardrobe-room-1, pvc/wardrobe-room-1, persistentvolumeclaim/wardrobe-room-1], message: wrong-claim }
