id: cks/curious-guest
level: exam
minutes: 6
exam: { domain: runtime, points: 6, lesson: troubleshooting/usage-logs-signals }
world: { nodes: 1, seed: 15 }
scene:
  apply: [scene/hotel.yaml]
  command: >-
    kubectl exec deploy/room-1 -- wget -qO- http://reception/;
    kubectl exec deploy/room-2 -- wget -qO- http://reception/;
    kubectl exec deploy/room-3 -- wget -qO- http://reception/;
    kubectl exec deploy/room-2 -- wget -qO- http://reception/master-key;
    kubectl exec deploy/room-2 -- wget -qO- http://reception/safe/combination
protect: true
tasks:
  out:
    mode: eventually
    within: 10
    weight: 2
    keep:
      - { object: { resource: deployments.apps, name: room-2 } }
    check:
      all:
        - { object: { resource: deployments.apps, name: room-2 }, where: { spec.replicas: 0 }, message: still-here }
        - { count: { resource: pods, labels: { app: room-2 } }, max: 0, message: still-here }
  guests:
    mode: eventually
    within: 10
    keep:
      - { object: { resource: deployments.apps, name: room-1 }, paths: [spec.template] }
      - { object: { resource: deployments.apps, name: room-3 }, paths: [spec.template] }
      - { object: { resource: deployments.apps, name: reception }, paths: [spec.template] }
      - { object: { resource: services, name: reception }, paths: [spec.selector, spec.ports] }
    check:
      all:
        - { absent: { resource: deployments.apps, name: room-2 }, where: { spec.replicas: ">=1" }, message: nothing-attempted }
        - { object: { resource: deployments.apps, name: room-1 }, where: { spec.replicas: 1, status.readyReplicas: 1 }, message: wrong-one }
        - { object: { resource: deployments.apps, name: room-3 }, where: { spec.replicas: 1, status.readyReplicas: 1 }, message: wrong-one }
        - { object: { resource: deployments.apps, name: reception }, where: { spec.replicas: 1, status.readyReplicas: 1 }, message: wrong-one }
