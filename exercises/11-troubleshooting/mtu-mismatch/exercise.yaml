id: troubleshooting/mtu-mismatch
level: fix
minutes: 20
world: { nodes: 3, seed: 572 }
scene:
  apply: [scene/reports.yaml]
  onNodes:
    node-1: ip link set eth0 mtu 1400
    node-3: |
      ip link set flannel.1 mtu 1300
      iptables -A OUTPUT -p icmp --icmp-type destination-unreachable -j DROP
  verify:
    - { command: kubectl exec reports -- curl -s -m 2 http://orders/health, contains: ok }
    - { command: kubectl exec reports -- curl -s -m 2 http://invoices/health, contains: ok }
protect: true
tasks:
  orders:
    check:
      all:
        - { command: kubectl exec reports -- curl -s -m 2 http://orders/export, contains: "1999", message: export-hangs }
        - command: kubectl exec reports -- ping -c 1 -W 1 -M do -s 1422 $(kubectl get pod orders -o jsonpath='{.status.podIP}')
          contains: " 0% packet loss"
          message: full-size-lost
    keep:
      - { object: { resource: pods, name: reports } }
      - { object: { resource: pods, name: orders } }
      - { object: { resource: services, name: orders }, paths: [spec.selector], replaceable: true }
  invoices:
    needs: [orders]
    check: { command: kubectl exec reports -- curl -s -m 2 http://invoices/export, contains: "1999", message: export-hangs }
    keep:
      - { object: { resource: pods, name: invoices } }
      - { object: { resource: services, name: invoices }, paths: [spec.selector], replaceable: true }
