id: cka/ticket-window
level: exam
exam: { domain: networking, points: 6, lesson: networking/services }
minutes: 6
world: { nodes: 1 }
scene:
  apply: [scene/circus.yaml]
tasks:
  inside:
    weight: 2
    check: { reach: "tickets.circus:80", from: { name: visitor } }
  outside:
    weight: 2
    check:
      command: ssh node-1 curl -s -m 2 http://node-1:30123
      contains: two tickets
      message: window-shut
  names:
    weight: 2
    check:
      command: >-
        for i in 0 1; do kubectl exec visitor -- nslookup clown-$i.clowns.circus.svc.cluster.local 2> /dev/null; done | grep -c "Address: 10.244"
      contains: "2"
      message: nameless
