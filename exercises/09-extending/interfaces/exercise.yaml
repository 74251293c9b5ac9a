id: extending/interfaces
level: fix
minutes: 20
world: { nodes: 3, seed: 47, addOns: [disk-driver] }
scene:
  apply: [scene/csi-node.yaml, scene/web-data.yaml]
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
      accept: [csi cri cni, "csi, cri, cni", "csi,cri,cni", csi、cri、cni, "csi，cri，cni", csi -> cri -> cni]
  fix-node-1:
    mode: level
    check: { object: { resource: pods, name: web-1 }, where: { status.phase: Running, "spec.containers[0].image": "nginx:1.27", spec.nodeName: node-1, spec.hostNetwork: absent }, message: not-running }
  fix-node-2:
    mode: level
    check: { object: { resource: pods, name: web-2 }, where: { status.phase: Running, "spec.containers[0].image": "nginx:1.27", spec.nodeName: node-2, spec.hostNetwork: absent }, message: not-running }
  fix-node-3:
    keep:
      - { object: { resource: persistentvolumeclaims, name: web-data } }
    mode: level
    check:
      all:
        - { object: { resource: pods, name: web-3 }, where: { status.phase: Running, "spec.containers[0].image": "nginx:1.27", spec.nodeName: node-3 }, message: not-running }
        - { command: kubectl exec web-3 -- mount, contains: "/data ", message: no-volume }
        - { object: { resource: pods, name: web-3 }, where: { "spec.volumes[name=data].persistentVolumeClaim.claimName": web-data }, message: no-volume }
