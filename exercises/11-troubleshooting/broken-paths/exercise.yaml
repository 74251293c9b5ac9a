id: troubleshooting/broken-paths
level: fix
minutes: 30
world: { nodes: 3, seed: 57, addOns: [ingress-controller, kube-network-policies] }
scene:
  apply: [shop/db.yaml, shop/web.yaml, shop/web-service.yaml, scene/shop.yaml]
  command: kubectl taint node node-2 dedicated=search:NoExecute; sleep 60; ssh node-2 iptables -A INPUT -p udp -j DROP
  verify:
    - { reach: "web:80", from: { name: blog } }
protect: true
tasks:
  cart:
    mode: level
    weight: 2
    check:
      all:
        - { request: "http://shop.example/cart", contains: cart is empty }
        - { object: { resource: deployments.apps, name: cart }, where: { status.readyReplicas: ">=1" } }
  invoicer:
    mode: level
    weight: 2
    check:
      all:
        - { reach: "tax-api:80", from: { name: invoicer } }
        - { routes: { name: web }, to: { labels: { app: web } }, port: 80 }
        - { reach: "web:80", from: { name: invoicer }, not: true, message: egress-too-wide }
        - connections: egress
          of: { name: invoicer }
          atMost:
            - { selector: app=tax-api }
            - { namespace: kube-system }
            - { namespace: "*", selector: k8s-app=kube-dns }
            - { ports: [53/UDP, 53/TCP] }
  database:
    weight: 2
    check:
      all:
        - { reach: "db:3306", from: { labels: { app: web } } }
        - { object: { resource: pods, name: blog } }
        - { reach: "db:3306", from: { name: blog }, not: true, message: ingress-too-wide }
        - { connections: ingress, of: { selector: app=db }, atMost: [{ selector: app=web }] }
        - { request: "http://shop.example/wp-admin/install.php", contains: WordPress }
  firewall:
    weight: 2
    keep:
      - { object: { resource: deployments.apps, name: search }, paths: [spec.template.spec], replaceable: true }
    check:
      all:
        - { request: "http://shop.example/search", contains: search index ready }
        - { reach: "search:80", from: { labels: { app: web } } }
        # The counters show whether a packet for another port is dropped, however the rules are written.
        - command: >-
            for port in 8471 8473 9999; do ssh node-2 iptables -Z; ssh node-1 "echo test | nc -u -w 1 172.18.0.4 $port";
            ssh node-2 iptables -nvxL | grep -E '^ *[1-9][0-9]* +[0-9]+ +(DROP|REJECT)|INPUT .policy DROP [1-9]' || echo was-accepted; done
          contains: was-accepted
          not: true
          message: firewall-open
