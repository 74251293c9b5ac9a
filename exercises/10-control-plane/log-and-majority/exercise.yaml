id: control-plane/log-and-majority
level: explain
minutes: 30
world: { controlPlanes: 3, nodes: 1, seed: 50 }
scene:
  files: [scene/etcd.sh, scene/members.sh]
  verify:
    - { count: { resource: members.etcd, labels: { role: leader } }, min: 1, max: 1 }
protect: true
tasks:
  overwritten:
    mode: level
    weight: 2
    check:
      command: >-
        for n in 1 2 3; do for previous in false true; do
        kubectl logs -n kube-system etcd-control-plane-$n --previous=$previous; done; done | grep conflict
      contains: found conflict at index
      message: no-conflict
  replicated:
    mode: level
    check:
      count: { resource: members.etcd, labels: {} }
      where: { status.keys.price: "12" }
      min: 3
      message: not-replicated
  commit-index:
    mode: answer
    check: { choice: "6", options: ["3", "5", "6", "7"] }
  isolated-read:
    mode: answer
    check: { choice: serializable, options: [linearizable, serializable, timeout], accept: ["--consistency=s", "--consistency s"] }
