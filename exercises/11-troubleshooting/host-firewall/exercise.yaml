id: troubleshooting/host-firewall
level: fix
minutes: 15
world: { nodes: 2, seed: 571 }
scene:
  apply: [scene/shop.yaml]
  onNodes:
    node-2: |
      iptables -A INPUT -i lo -j ACCEPT
      iptables -A INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT
      iptables -A INPUT -p icmp -j ACCEPT
      iptables -A INPUT -p tcp --dport 22 -j ACCEPT
      iptables -A INPUT -j DROP
protect: true
tasks:
  overlay:
    weight: 2
    check:
      all:
        - { reach: "catalog:80", from: { name: frontend }, message: no-overlay }
        - { reach: "172.18.0.4:10256", from: { name: frontend }, not: true, message: firewall-open }
        - command: >-
            ssh node-2 iptables -S INPUT | sed '/^-A INPUT -j DROP/q' | grep 'j ACCEPT'
            | grep -Ev 'i lo |ESTABLISHED|p icmp|dports? (22|8472|10250)(,(22|8472|10250))* '
          contains: ACCEPT
          not: true
          message: extra-rule
        - command: >-
            for port in 8471 8473; do ssh node-2 iptables -Z; ssh node-1 "echo test | nc -u -w 1 172.18.0.4 $port";
            ssh node-2 iptables -nvxL | grep -E '^ *[1-9][0-9]* +[0-9]+ +(DROP|REJECT)|INPUT .policy DROP [1-9]' || echo was-accepted; done
          contains: was-accepted
          not: true
          message: udp-open
    keep:
      - { object: { resource: pods, name: frontend } }
      - { object: { resource: pods, name: catalog } }
      - { object: { resource: services, name: catalog }, paths: [spec.selector], replaceable: true }
  kubelet:
    check:
      all:
        - { command: kubectl logs catalog, contains: catalog started, message: no-logs }
        - { reach: "172.18.0.4:10256", from: { name: frontend }, not: true, message: firewall-open }
        - command: >-
            ssh node-2 iptables -S INPUT | sed '/^-A INPUT -j DROP/q' | grep 'j ACCEPT'
            | grep -Ev 'i lo |ESTABLISHED|p icmp|dports? (22|8472|10250)(,(22|8472|10250))* '
          contains: ACCEPT
          not: true
          message: extra-rule
