id: troubleshooting/broken-nodes
level: fix
minutes: 25
world: { nodes: 4, seed: 58 }
scene:
  apply: [scene/db.yaml, shop/web.yaml, shop/web-service.yaml]
  onNodes:
    node-2: systemctl disable --now kubelet
    node-3: |
      sed -i 's/^clusterDNS:/clusterDNS: 10.96.0.10/; /^- 10.96/d' /var/lib/kubelet/config.yaml
      systemctl restart kubelet
    node-4: mv /etc/cni/net.d/10-flannel.conflist /root
  verify:
    - { object: { resource: nodes, name: node-2 }, where: { "status.conditions[type=Ready].status": Unknown } }
    - { object: { resource: nodes, name: node-3 }, where: { "status.conditions[type=Ready].status": Unknown } }
    - { object: { resource: nodes, name: node-4 }, where: { "status.conditions[type=Ready].status": "False" } }
protect: true
tasks:
  node-2:
    mode: level
    check:
      all:
        - object: { resource: nodes, name: node-2 }
          where: { "status.conditions[type=Ready].status": "True" }
          message: still-not-ready
        - { command: ssh node-2 systemctl is-enabled kubelet, contains: enabled, message: not-enabled }
  invalid-field:
    mode: answer
    check: { oneOf: [clusterDNS, "clusterDNS:", KubeletConfiguration.clusterDNS, .clusterDNS], message: wrong-field }
  node-3:
    mode: level
    check:
      all:
        - object: { resource: nodes, name: node-3 }
          where: { "status.conditions[type=Ready].status": "True" }
          message: still-not-ready
        - { command: ssh node-3 cat /var/lib/kubelet/config.yaml, where: { "clusterDNS[0]": 10.96.0.10 }, message: no-dns }
        - { command: kubectl get --raw /api/v1/nodes/node-3/proxy/configz, contains: 10.96.0.10, message: no-dns }
  node-4:
    mode: level
    check:
      object: { resource: nodes, name: node-4 }
      where: { "status.conditions[type=Ready].status": "True" }
      message: still-not-ready
  same-nodes:
    mode: level
    needs: [node-2, node-3, node-4]
    check:
      all:
        - object: { resource: nodes, name: node-2 }
          where: { metadata.creationTimestamp: "2026-01-05T09:00:0*" }
          message: node-recreated
        - object: { resource: nodes, name: node-3 }
          where: { metadata.creationTimestamp: "2026-01-05T09:00:0*" }
          message: node-recreated
        - object: { resource: nodes, name: node-4 }
          where: { metadata.creationTimestamp: "2026-01-05T09:00:0*" }
          message: node-recreated
