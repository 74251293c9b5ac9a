id: control-plane/log-and-majority
level: explain
minutes: 30
world: { controlPlanes: 3, nodes: 1, seed: 50 }
scene:
  verify:
    - { count: { resource: members.etcd, labels: { role: leader } }, min: 1, max: 1 }
tasks:
  undone:
    mode: level
    weight: 2
    check:
      command: kubectl logs -n kube-system -l component=etcd --tail=-1 | grep conflict
      contains: found conflict at index
      message: nothing-undone
  green:
    mode: level
    check:
      count: { resource: members.etcd, labels: {} }
      where: { status.keys.bridge: green }
      min: 3
      message: not-agreed
  safe:
    mode: answer
    check: { oneOf: ["6"], message: may-be-lost }
  alone:
    mode: answer
    check: { oneOf: ["--consistency=s", "consistency=s", "--consistency s", "--consistency", "--consistency='s'", '--consistency="s"'], message: would-wait }
