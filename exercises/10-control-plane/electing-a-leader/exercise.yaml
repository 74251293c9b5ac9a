id: control-plane/electing-a-leader
level: explain
minutes: 25
world: { controlPlanes: 3, nodes: 1, seed: 55 }
scene:
  holds:
    - { count: { resource: members.etcd, labels: { role: leader } }, least: 1, most: 1 }
tasks:
  in-vain:
    mode: level
    check:
      typed: kubectl logs -n kube-system -l component=etcd --tail=-1 | grep ignored
      shows: lease is not expired
      says: nobody-asked
  handover:
    mode: level
    weight: 2
    check:
      all:
        - object: { resource: members.etcd, name: control-plane-3 }
          where: { status.role: leader }
          says: another-leads
        - count: { resource: members.etcd, labels: {} }
          where: { status.leader: control-plane-3 }
          least: 3
          says: not-all-follow
  hopeless:
    mode: answer
    check: { oneOf: [A], says: would-win }
  five:
    mode: answer
    check: { oneOf: ["2", two, 两, 二], says: count-again }
  four:
    mode: answer
    check: { oneOf: ["1", one, 一], says: no-safer }
