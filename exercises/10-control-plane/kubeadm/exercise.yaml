id: control-plane/kubeadm
level: do
minutes: 30
world: { bare: true, nodes: 1, seed: 53 }
scene:
  files: [shop/db.yaml, shop/web.yaml, shop/web-service.yaml]
  onNodes:
    cp-1: echo 0 > /proc/sys/net/ipv4/ip_forward
    node-1: systemctl stop containerd
protect: true
tasks:
  init:
    mode: level
    check:
      all:
        - { object: { resource: nodes, name: cp-1 } }
        - object: { resource: nodes, name: cp-1 }
          where: { "status.conditions[type=Ready].status": "True" }
          message: not-ready
        - { command: ssh cp-1 cat /proc/sys/net/ipv4/ip_forward, contains: "1", message: forwarding-off }
        - command: ssh cp-1 'echo 0 > /proc/sys/net/ipv4/ip_forward; sysctl --system; echo at-boot=$(cat /proc/sys/net/ipv4/ip_forward)'
          contains: at-boot=1
          message: forwarding-not-saved
        - command: ssh cp-1 grep cluster-cidr /etc/kubernetes/manifests/kube-controller-manager.yaml
          contains: =10.244.0.0/16
          message: wrong-pod-network
  join:
    mode: level
    weight: 2
    check:
      all:
        - object: { resource: nodes, name: node-1 }
          where: { 'metadata.labels["node-role.kubernetes.io/control-plane"]': absent }
        - object: { resource: nodes, name: node-1 }
          where: { "status.conditions[type=Ready].status": "True" }
          message: not-ready
  expiry:
    mode: answer
    check: { oneOf: ["2027", jan 2027, january 2027, "Jan 05, 2027", "Jan 5, 2027", "2027-01-05"], message: wrong-year }
  open-shop:
    needs: [join]
    check:
      all:
        - { object: { resource: pods, labels: { app: web } }, message: shop-closed }
        - { absent: { resource: pods, labels: { app: web } }, where: { spec.nodeName: cp-1 }, message: on-control-plane }
        - { absent: { resource: pods, labels: { app: db } }, where: { spec.nodeName: cp-1 }, message: on-control-plane }
        - { command: "kubectl exec deploy/web -- curl -sSL -m 3 http://web/", contains: WordPress, message: shop-closed }
