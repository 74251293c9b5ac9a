id: troubleshooting/chaos-day
level: fix
minutes: 45
world: { nodes: 4, seed: 66 }
scene:
  apply: [scene/shop.yaml]
  # Traffic enters through node-1, which no incident affects.
  command: kubectl taint node node-1 dedicated=ingress:NoSchedule; kubectl rollout restart deployment storefront; kubectl rollout status deployment storefront; sleep 30
  traffic: { url: "http://172.18.0.3:30080", minutes: 45, everySeconds: 3 }
  incidents:
    # Maintenance on two nodes.
    - { at: 300, command: "kubectl drain node-2 node-3 --ignore-daemonsets --delete-emptydir-data --force; sleep 60; kubectl uncordon node-2 node-3" }
    # One Pod starts to return errors.
    - { at: 540, command: "kubectl exec deploy/storefront -- rm /www/index.html" }
    # A release with a nonexistent image tag, reverted later.
    - { at: 780, command: "kubectl set image deployment storefront shop=busybox:1.36-rc9; sleep 400; kubectl set image deployment storefront shop=busybox:1.36" }
    # A node fails.
    - { at: 1080, fault: NodeCrash, target: node-4, duration: 180 }
    # A scale-down to one replica.
    - { at: 1380, command: kubectl scale deployment storefront --replicas=1 }
    # The ReplicaSet controller stops replacing Pods.
    - { at: 1620, fault: ControllerCrash, target: replicaset-controller, duration: 60 }
    # A release that starts but returns errors.
    - { at: 1860, command: "kubectl set env deployment storefront DOC_ROOT=dist" }
    # Another workload requests all CPU.
    - { at: 2130, command: "kubectl create deployment video-encoder --image=nginx:1.27 --replicas=24; kubectl set resources deployment video-encoder --requests=cpu=500m" }
    # Two nodes are drained and stay cordoned.
    - { at: 2340, command: "kubectl drain node-3 node-4 --ignore-daemonsets --delete-emptydir-data --force" }
protect: true
tasks:
  availability-80:
    mode: level
    check: { availability: 80 }
  availability-95:
    mode: level
    weight: 2
    keep:
      - { object: { resource: nodes, name: node-1 }, paths: ["spec.taints[key=dedicated]"] }
    check:
      all:
        - { count: { resource: pods, labels: { app: storefront } }, where: { spec.nodeName: node-1 }, max: 0, message: reserved-node }
        - { availability: 95 }
  availability-98:
    mode: level
    weight: 3
    needs: [availability-95]
    check: { availability: 98 }
