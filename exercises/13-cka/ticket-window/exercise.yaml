id: cka/ticket-window
level: exam
exam: { domain: networking, points: 6 }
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
      typed: ssh node-1 curl -s -m 2 http://node-1:30123
      shows: two tickets
      says: window-shut
  names:
    weight: 2
    check:
      typed: >-
        for i in 0 1; do kubectl exec visitor -- nslookup clown-$i.clowns.circus.svc.cluster.local 2> /dev/null; done | grep -c "Address: 10.244"
      shows: "2"
      says: nameless
