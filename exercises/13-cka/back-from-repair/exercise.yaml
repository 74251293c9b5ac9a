id: cka/back-from-repair
level: exam
exam: { domain: architecture, points: 7, lesson: control-plane/kubeadm }
minutes: 8
world: { controlPlanes: 1, nodes: 1 }
scene:
  onNodes: { node-1: kubeadm reset --force }
  command: kubectl delete node node-1
  verify:
    - { absent: { resource: nodes, name: node-1 } }
protect: true
tasks:
  joined:
    weight: 3
    check:
      object: { resource: nodes, name: node-1 }
      where: { "status.conditions[type=Ready].status": "True" }
      message: not-ready
  rack:
    check: { object: { resource: nodes, name: node-1 }, where: { metadata.labels.rack: north }, message: which-rack }
  watchman:
    weight: 2
    check:
      all:
        - object: { resource: pods, name: watchman-node-1 }
          where:
            'metadata.annotations["kubernetes.io/config.source"]': file
            "metadata.ownerReferences[kind=Node].name": node-1
            status.phase: Running
          message: no-watchman
        - { container: { resource: pods, name: watchman-node-1 }, image: "nginx:1.27", message: no-watchman }
