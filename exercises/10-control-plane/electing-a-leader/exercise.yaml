id: control-plane/electing-a-leader
level: explain
minutes: 25
world: { controlPlanes: 3, nodes: 1, seed: 55 }
scene:
  files: [scene/etcd.sh, scene/members.sh]
  verify:
    - { count: { resource: members.etcd, labels: { role: leader } }, min: 1, max: 1 }
protect: true
tasks:
  ignored-pre-vote:
    mode: level
    check:
      command: >-
        for n in 1 2 3; do for previous in false true; do
        kubectl logs -n kube-system etcd-control-plane-$n --previous=$previous; done; done | grep ignored
      contains: lease is not expired
      message: no-pre-vote
  transfer:
    mode: level
    weight: 2
    check:
      all:
        - object: { resource: members.etcd, name: control-plane-3 }
          where: { status.role: leader }
          message: not-leader
        - count: { resource: members.etcd, labels: {} }
          where: { status.leader: control-plane-3 }
          min: 3
          message: not-all-follow
  cannot-win:
    mode: answer
    check: { choice: A, options: [A, B, C], accept: [member A] }
  five-members:
    mode: answer
    check: { choice: "2", options: ["1", "2", "3", "4"], accept: [两, 二, 两个] }
  four-members:
    mode: answer
    check: { choice: "1", options: ["0", "1", "2", "3"], accept: [一, 一个] }
