id: security/runtime-security
level: fix
minutes: 15
world: { nodes: 1, seed: 44, addOns: [kube-network-policies] }
scene:
  apply: [shop/db.yaml, shop/web-service.yaml, scene/shop.yaml]
  command: kubectl exec $(kubectl get pods -l app=web -o name | sed -n 2p) -- sh -c 'echo miner --pool pool.example.net > /tmp/payload'
protect:
  except: [{ resource: networkpolicies.networking.k8s.io, name: dns }, { resource: networkpolicies.networking.k8s.io, name: front }]
tasks:
  detach:
    keep:
      - { object: { resource: services, name: web }, paths: [spec.selector], replaceable: true }
    check:
      all:
        - { command: "for pod in $(kubectl get pods -o name); do kubectl exec $pod -- cat /tmp/payload; done", contains: pool.example.net, message: evidence-gone }
        - { count: { resource: pods, labels: { quarantine: "yes" } }, min: 1, max: 1, message: wrong-pod }
        - { command: kubectl exec $(kubectl get pods -l quarantine=yes -o name) -- cat /tmp/payload, contains: pool.example.net, message: wrong-pod }
        - { absent: { resource: pods, labels: { quarantine: "yes", app: web } }, message: still-selected }
        - { object: { resource: deployments.apps, name: web }, where: { status.readyReplicas: 3 } }
        - { routes: { name: web }, to: { labels: { app: web } }, port: 80, targetPort: 80 }
  quarantine:
    weight: 3
    needs: [detach]
    check:
      all:
        - { connections: egress, of: { selector: quarantine=yes }, exactly: [], message: egress-open }
        - { connections: ingress, of: { selector: quarantine=yes }, exactly: [], message: ingress-open }
        - { reach: "db:3306", from: { labels: { quarantine: "yes" } }, not: true, message: egress-open }
        - { connections: ingress, of: { selector: app=web }, exactly: [{ ports: [80] }], message: others-changed }
        - connections: egress
          of: { selector: app=web }
          exactly: [{ ports: [53/UDP, 53/TCP] }, { selector: app=db, ports: [3306] }]
          message: others-changed
        - { connections: ingress, of: { selector: app=db }, atLeast: [{}], message: others-changed }
        - { connections: egress, of: { selector: app=db }, exactly: [{ ports: [53/UDP, 53/TCP] }], message: others-changed }
        - { reach: "db:3306", from: { labels: { app: web } }, message: others-changed }
