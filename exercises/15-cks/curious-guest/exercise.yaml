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
tasks:
  out:
    mode: eventually
    within: 10
    weight: 2
    check: { count: { resource: pods, labels: { app: room-2 } }, max: 0, message: still-here }
  guests:
    mode: eventually
    within: 10
    needs: [out]
    check:
      all:
        - { count: { resource: pods, labels: { app: room-1 } }, min: 1, message: wrong-one }
        - { count: { resource: pods, labels: { app: room-3 } }, min: 1, message: wrong-one }
