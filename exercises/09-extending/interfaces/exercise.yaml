id: extending/interfaces
level: fix
minutes: 20
world: { nodes: 3, seed: 47, addOns: [disk-driver] }
scene:
  apply: [shop/web-service.yaml, scene/csi-node.yaml, scene/invoices.yaml]
  files: [scene/pods.yaml]
  onNodes:
    node-1: mv /opt/cni/bin/flannel /opt/cni
    node-2: |
      sed -i 's,containerd/containerd.sock,dockershim.sock,' /var/lib/kubelet/config.yaml
      systemctl restart kubelet
  verify:
    - { object: { resource: nodes, name: node-1 }, where: { "status.conditions[type=Ready].status": "True" } }
    - { object: { resource: nodes, name: node-2 }, where: { "status.conditions[type=Ready].status": Unknown } }
    - { object: { resource: csinodes.storage.k8s.io, name: node-3 }, where: { "spec.drivers[0].name": absent } }
protect: true
tasks:
  order:
    mode: answer
    check:
      choice: csi-cri-cni
      options: [cni-cri-csi, cri-cni-csi, csi-cri-cni, csi-cni-cri]
  fix-node-1:
    mode: level
    check: { object: { resource: pods, name: web }, where: { status.phase: Running, "spec.containers[0].image": "wordpress:6.8", spec.nodeName: node-1, spec.hostNetwork: absent }, message: not-running }
  fix-node-2:
    mode: level
    check: { object: { resource: pods, name: db }, where: { status.phase: Running, "spec.containers[0].image": "mysql:8.4", spec.nodeName: node-2, spec.hostNetwork: absent }, message: not-running }
  fix-node-3:
    keep:
      - { object: { resource: persistentvolumeclaims, name: invoices } }
    mode: level
    check:
      all:
        - { object: { resource: pods, name: archive }, where: { status.phase: Running, "spec.containers[0].image": "nginx:1.27", spec.nodeName: node-3 }, message: not-running }
        - { command: kubectl exec archive -- mount, contains: "/data ", message: no-volume }
        - { object: { resource: pods, name: archive }, where: { "spec.volumes[name=data].persistentVolumeClaim.claimName": invoices }, message: no-volume }
