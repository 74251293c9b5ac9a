id: cka/ticket-window
level: exam
exam: { domain: networking, points: 6, lesson: networking/services }
minutes: 6
world: { nodes: 1 }
scene:
  apply: [scene/circus.yaml]
protect: true
tasks:
  inside:
    keep:
      - { object: { resource: deployments.apps, namespace: circus, name: tickets }, paths: [spec.template, spec.replicas] }
      - { object: { resource: pods, name: visitor } }
    weight: 2
    check:
      all:
        - { routes: { name: tickets, namespace: circus }, to: { labels: { app: tickets } }, port: 80, targetPort: 5678 }
        - { reach: "tickets.circus:80", from: { name: visitor } }
  outside:
    keep:
      - { object: { resource: deployments.apps, namespace: circus, name: tickets }, paths: [spec.template, spec.replicas] }
    weight: 2
    check:
      command: ssh node-1 curl -s -m 2 http://node-1:30123
      contains: two tickets
      message: window-shut
  names:
    keep:
      - { object: { resource: statefulsets.apps, namespace: circus, name: clown }, paths: [spec.template, spec.replicas] }
    weight: 2
    check:
      all:
        - { object: { resource: services, namespace: circus, name: clowns }, where: { spec.clusterIP: None }, message: nameless }
        - { command: kubectl exec visitor -- nslookup clown-0.clowns.circus.svc.cluster.local, contains: "Address: 10.244", message: nameless }
        - { command: kubectl exec visitor -- nslookup clown-1.clowns.circus.svc.cluster.local, contains: "Address: 10.244", message: nameless }
