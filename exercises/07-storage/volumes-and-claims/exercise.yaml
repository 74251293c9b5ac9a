id: storage/volumes-and-claims
level: fix
minutes: 20
world: { nodes: 1, seed: 36 }
scene:
  apply: [scene/allotment.yaml]
  verify:
    - { object: { resource: persistentvolumes, name: corner }, where: { status.phase: Released } }
    - { object: { resource: persistentvolumes, name: rose-bed }, where: { status.phase: Bound } }
    - { object: { resource: persistentvolumeclaims, name: beans }, where: { status.phase: Pending } }
    - { object: { resource: pods, name: autumn }, where: { status.phase: Succeeded } }
tasks:
  beans:
    mode: eventually
    within: 30
    weight: 2
    check:
      object: { resource: persistentvolumeclaims, name: beans }
      where: { status.phase: Bound, spec.volumeName: wide }
      message: no-plot
  corner:
    mode: eventually
    within: 30
    weight: 2
    check:
      all:
        - { object: { resource: persistentvolumeclaims, name: newcomer }, where: { spec.volumeName: corner }, message: other-plot }
        - { object: { resource: persistentvolumes, name: corner }, where: { status.phase: Bound }, message: not-theirs }
  sign:
    mode: answer
    check: { oneOf: [leeks, leek, Leeks, 韭葱], message: not-on-the-sign }
  roses:
    mode: level
    weight: 2
    check:
      all:
        - { absent: { resource: persistentvolumeclaims, name: roses }, message: still-claimed }
        - { object: { resource: persistentvolumes, name: rose-bed }, where: { status.phase: Released }, message: dug-over }
