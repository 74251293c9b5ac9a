id: control-plane/log-and-majority
level: explain
minutes: 30
world: { controlPlanes: 3, nodes: 1, seed: 50 }
scene:
  holds:
    - { count: { resource: members.etcd, labels: { role: leader } }, least: 1, most: 1 }
tasks:
  undone:
    mode: level
    weight: 2
    check:
      typed: kubectl logs -n kube-system -l component=etcd --tail=-1 | grep conflict
      shows: found conflict at index
      says: nothing-undone
  green:
    mode: level
    check:
      count: { resource: members.etcd, labels: {} }
      where: { status.keys.bridge: green }
      least: 3
      says: not-agreed
  safe:
    mode: answer
    check: { oneOf: ["6"], says: may-be-lost }
  alone:
    mode: answer
    check: { oneOf: ["--consistency=s", "consistency=s", "--consistency s", "--consistency"], says: would-wait }
