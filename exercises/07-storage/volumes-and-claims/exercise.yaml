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
protect: true
tasks:
  beans:
    keep:
      - { object: { resource: persistentvolumes, name: wide }, paths: [spec.accessModes, spec.capacity, spec.hostPath, spec.storageClassName, spec.persistentVolumeReclaimPolicy] }
      - { object: { resource: persistentvolumeclaims, name: beans }, paths: [spec.resources.requests.storage], replaceable: true }
    mode: eventually
    within: 30
    weight: 2
    check:
      object: { resource: persistentvolumeclaims, name: beans }
      where: { status.phase: Bound, spec.volumeName: wide }
      message: not-bound
  corner:
    keep:
      - { object: { resource: persistentvolumes, name: corner }, paths: [spec.hostPath.path], replaceable: true }
    mode: eventually
    within: 30
    weight: 2
    check:
      all:
        - { object: { resource: persistentvolumeclaims, name: newcomer }, where: { spec.volumeName: corner }, message: wrong-volume }
        - { object: { resource: persistentvolumes, name: corner }, where: { status.phase: Bound, spec.claimRef.name: newcomer }, message: volume-not-bound }
        - { object: { resource: persistentvolumeclaims, name: newcomer }, where: { status.phase: Bound } }
        - { command: ssh node-1 cat /srv/corner/sign, contains: leeks, message: data-lost }
  sign:
    mode: answer
    check: { oneOf: [leeks], message: wrong-content }
  roses:
    keep:
      - { object: { resource: persistentvolumes, name: rose-bed }, paths: [spec.hostPath] }
    mode: level
    weight: 2
    check:
      all:
        - { absent: { resource: persistentvolumeclaims, name: roses }, message: claim-exists }
        - { object: { resource: persistentvolumes, name: rose-bed }, where: { status.phase: Released, spec.persistentVolumeReclaimPolicy: Retain }, message: not-retained }
