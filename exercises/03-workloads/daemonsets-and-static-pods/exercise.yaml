id: workloads/daemonsets-and-static-pods
level: do
minutes: 15
world: { nodes: 3, seed: 16 }
scene:
  apply: [scene/hotel.yaml]
  verify:
    - { object: { resource: daemonsets.apps, name: watchman }, where: { status.desiredNumberScheduled: 2, status.numberReady: 2 } }
tasks:
  every-floor:
    keep:
      - { object: { resource: nodes, name: node-3 }, paths: ["spec.taints[key=node-role.kubernetes.io/control-plane].effect"], message: taint-changed }
    mode: level
    check:
      object: { resource: daemonsets.apps, name: watchman }
      where: { status.desiredNumberScheduled: 3, status.numberReady: 3 }
      message: unguarded
  new-lamps:
    mode: level
    needs: [every-floor]
    check:
      object: { resource: daemonsets.apps, name: watchman }
      where: { "spec.template.spec.containers[0].image": "nginx:1.28", status.updatedNumberScheduled: 3, status.numberAvailable: 3 }
      message: old-lamps
  bell:
    mode: level
    weight: 2
    check:
      all:
        - object: { resource: pods, name: bell-node-2 }
        - object: { resource: pods, name: bell-node-2 }
          where: { 'metadata.annotations["kubernetes.io/config.source"]': file, "spec.containers[0].image": "*nginx:1.27", status.phase: Running }
          message: not-from-a-file
  stolen:
    mode: edge
    needs: [bell]
    check: { deleted: { resource: pods, name: bell-node-2 } }
  who:
    mode: answer
    needs: [stolen]
    check: { oneOf: [kubelet, the kubelet, "kubelet of node-2", "the kubelet of node-2", "kubelet on node-2", "the kubelet on node-2", "node-2 kubelet", "node-2 上的 kubelet", "node-2 的 kubelet"], message: not-them }
