id: networking/calico
level: fix
minutes: 15
world: { nodes: 3, seed: 28 }
scene:
  apply: [shop/web-service.yaml]
  files: [scene/shop.yaml]
  command: >-
    kubectl apply -f https://raw.githubusercontent.com/projectcalico/calico/v3.31.2/manifests/calico.yaml &&
    kubectl -n kube-system rollout status ds/calico-node &&
    kubectl apply -f scene/shop.yaml && kubectl wait --for=condition=Ready pod --all &&
    ssh node-2 'iptables -I INPUT -p tcp --dport 179 -j DROP; iptables -I INPUT -p tcp --sport 179 -j DROP' &&
    ssh node-3 iptables -I INPUT -p 4 -j DROP
protect: true
tasks:
  missing-route:
    mode: answer
    check: { oneOf: [node-2], message: wrong-node }
  restore-route:
    keep:
      - { object: { resource: pods, name: web }, paths: [metadata.labels.app, metadata.labels.name] }
      - { object: { resource: pods, name: db }, paths: [metadata.labels.app, metadata.labels.name] }
      - { object: { resource: services, name: db }, paths: [spec.selector], replaceable: true }
    weight: 2
    check: { reach: "db:3306", from: { name: web } }
  avoid-tunnel:
    keep:
      - { object: { resource: pods, name: web }, paths: [metadata.labels.app, metadata.labels.name] }
      - { object: { resource: pods, name: payments }, paths: [metadata.labels.app, metadata.labels.name] }
      - { object: { resource: services, name: payments }, paths: [spec.selector], replaceable: true }
    weight: 2
    check:
      all:
        - { reach: "payments:80", from: { name: web } }
        - { command: ssh node-3 iptables -S INPUT, contains: -p ipencap -j DROP, message: firewall-changed }
        - { command: ssh node-1 ip route, contains: via 172.18.0.5 dev tunl0, not: true, message: still-wrapped }
