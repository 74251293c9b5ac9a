id: troubleshooting/chaos-day
level: fix
minutes: 45
world: { nodes: 4, seed: 66 }
scene:
  apply: [scene/shop.yaml]
  # Traffic enters through node-1, which no incident affects.
  command: kubectl taint node node-1 porter=only:NoSchedule; kubectl rollout restart deployment umbrellas; kubectl rollout status deployment umbrellas; sleep 30
  traffic: { url: "http://172.18.0.3:30080", minutes: 45, everySeconds: 3 }
  incidents:
    # Maintenance on two nodes.
    - { at: 300, command: "kubectl drain node-2 node-3 --ignore-daemonsets --delete-emptydir-data --force; sleep 60; kubectl uncordon node-2 node-3" }
    # One Pod starts to return errors.
    - { at: 540, command: "kubectl exec deploy/umbrellas -- rm /umbrellas/index.html" }
    # A release with a nonexistent image tag, reverted later.
    - { at: 780, command: "kubectl set image deployment umbrellas shop=busybox:1.36-rain; sleep 400; kubectl set image deployment umbrellas shop=busybox:1.36" }
    # A node fails.
    - { at: 1080, fault: NodeCrash, target: node-4, duration: 180 }
    # A scale-down to one replica.
    - { at: 1380, command: kubectl scale deployment umbrellas --replicas=1 }
    # The ReplicaSet controller stops replacing Pods.
    - { at: 1620, fault: ControllerCrash, target: replicaset-controller, duration: 60 }
    # A release that starts but returns errors.
    - { at: 1860, command: "kubectl set env deployment umbrellas SHELF=parasols" }
    # Another workload requests all CPU.
    - { at: 2130, command: "kubectl create deployment game --image=nginx:1.27 --replicas=24; kubectl set resources deployment game --requests=cpu=500m" }
    # Two nodes are drained and stay cordoned.
    - { at: 2340, command: "kubectl drain node-3 node-4 --ignore-daemonsets --delete-emptydir-data --force" }
protect: true
tasks:
  most:
    mode: level
    check: { availability: 80 }
  nearly-all:
    mode: level
    weight: 2
    keep:
      - { object: { resource: nodes, name: node-1 }, paths: ["spec.taints[key=porter]"] }
    check:
      all:
        - { count: { resource: pods, labels: { app: umbrellas } }, where: { spec.nodeName: node-1 }, max: 0, message: porters-room }
        - { availability: 95 }
  all:
    mode: level
    weight: 3
    needs: [nearly-all]
    check: { availability: 98 }
