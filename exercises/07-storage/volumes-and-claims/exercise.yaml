id: storage/volumes-and-claims
level: fix
minutes: 20
world: { nodes: 1, seed: 36 }
scene:
  apply: [scene/storage.yaml]
  verify:
    - { object: { resource: persistentvolumes, name: pv-archive }, where: { status.phase: Released } }
    - { object: { resource: persistentvolumes, name: pv-reports }, where: { status.phase: Bound } }
    - { object: { resource: persistentvolumeclaims, name: uploads }, where: { status.phase: Pending } }
    - { object: { resource: pods, name: export }, where: { status.phase: Succeeded } }
protect: true
tasks:
  bind-claim:
    keep:
      - { object: { resource: persistentvolumes, name: pv-large }, paths: [spec.accessModes, spec.capacity, spec.hostPath, spec.storageClassName, spec.persistentVolumeReclaimPolicy] }
      - { object: { resource: persistentvolumeclaims, name: uploads }, paths: [spec.resources.requests.storage], replaceable: true }
    mode: eventually
    within: 30
    weight: 2
    check:
      object: { resource: persistentvolumeclaims, name: uploads }
      where: { status.phase: Bound, spec.volumeName: pv-large }
      message: not-bound
  reuse-volume:
    keep:
      - { object: { resource: persistentvolumes, name: pv-archive }, paths: [spec.hostPath.path], replaceable: true }
    mode: eventually
    within: 30
    weight: 2
    check:
      all:
        - { object: { resource: persistentvolumeclaims, name: archive }, where: { spec.volumeName: pv-archive }, message: wrong-volume }
        - { object: { resource: persistentvolumes, name: pv-archive }, where: { status.phase: Bound, spec.claimRef.name: archive }, message: volume-not-bound }
        - { object: { resource: persistentvolumeclaims, name: archive }, where: { status.phase: Bound } }
        - { command: ssh node-1 cat /srv/pv-archive/owner, contains: finance, message: data-lost }
  read-file:
    mode: answer
    check: { oneOf: [finance], message: wrong-content }
  retain-volume:
    keep:
      - { object: { resource: persistentvolumes, name: pv-reports }, paths: [spec.hostPath] }
    mode: level
    weight: 2
    check:
      all:
        - { absent: { resource: persistentvolumeclaims, name: reports }, message: claim-exists }
        - { object: { resource: persistentvolumes, name: pv-reports }, where: { status.phase: Released, spec.persistentVolumeReclaimPolicy: Retain }, message: not-retained }
