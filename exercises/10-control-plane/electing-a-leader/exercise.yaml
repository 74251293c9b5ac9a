id: control-plane/electing-a-leader
level: explain
minutes: 25
world: { controlPlanes: 3, nodes: 1, seed: 55 }
scene:
  verify:
    - { count: { resource: members.etcd, labels: { role: leader } }, min: 1, max: 1 }
tasks:
  in-vain:
    mode: level
    check:
      command: kubectl logs -n kube-system -l component=etcd --tail=-1 | grep ignored
      contains: lease is not expired
      message: no-pre-vote
  handover:
    mode: level
    weight: 2
    check:
      all:
        - object: { resource: members.etcd, name: control-plane-3 }
          where: { status.role: leader }
          message: another-leads
        - count: { resource: members.etcd, labels: {} }
          where: { status.leader: control-plane-3 }
          min: 3
          message: not-all-follow
  hopeless:
    mode: answer
    check: { oneOf: [A, member A], message: would-win }
  five:
    mode: answer
    check: { oneOf: ["2", two, 两, 二, 两个, 2 个], message: count-again }
  four:
    mode: answer
    check: { oneOf: ["1", one, 一, 一个, 1 个], message: no-safer }
