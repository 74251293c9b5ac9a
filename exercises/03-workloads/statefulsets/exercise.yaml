id: workloads/statefulsets
level: fix
minutes: 25
world: { nodes: 1, seed: 18 }
scene:
  apply: [scene/media.yaml]
  verify:
    - { object: { resource: statefulsets.apps, name: media }, where: { status.readyReplicas: 2 } }
    - { absent: { resource: services, name: media } }
protect: true
tasks:
  headless-service:
    mode: eventually
    within: 30
    weight: 2
    check:
      all:
        - { object: { resource: services, name: media }, where: { spec.selector.app: media }, message: no-service }
        - { object: { resource: services, name: media }, where: { spec.clusterIP: None }, message: not-headless }
        - { routes: { name: media }, to: { labels: { app: media } } }
  scale-up:
    keep:
      - { object: { resource: persistentvolumeclaims, labels: { app: media } } }
    mode: eventually
    within: 60
    check:
      object: { resource: statefulsets.apps, name: media }
      where: { spec.replicas: 3, status.readyReplicas: 3 }
      message: not-three
  partial-update:
    mode: eventually
    within: 60
    weight: 2
    needs: [scale-up]
    check:
      all:
        - { container: { resource: pods, name: media-2 }, image: "nginx:1.28", message: not-updated }
        - { object: { resource: pods, name: media-2 }, where: { status.phase: Running }, message: not-updated }
        - { container: { resource: statefulsets.apps, name: media }, image: "nginx:1.28", message: template-unchanged }
        - { container: { resource: pods, name: media-1 }, image: "nginx:1.27", message: updated-too-many }
        - { container: { resource: pods, name: media-0 }, image: "nginx:1.27", message: updated-too-many }
        - any:
            - { object: { resource: statefulsets.apps, name: media }, where: { spec.updateStrategy.rollingUpdate.partition: ">=2" } }
            - { object: { resource: statefulsets.apps, name: media }, where: { spec.updateStrategy.type: OnDelete } }
          message: no-partition
  retained-claim:
    mode: answer
    check: { oneOf: [data-media-1, pvc/data-media-1, persistentvolumeclaim/data-media-1], message: wrong-claim }
