id: api/names-and-labels
level: do
minutes: 12
world: { nodes: 2, seed: 12 }
scene:
  apply: [scene/library.yaml]
  verify:
    - { count: { resource: pods, labels: { state: worn } }, where: { status.phase: Running }, min: 3, max: 3 }
    - { count: { resource: pods, labels: { state: new } }, where: { status.phase: Running }, min: 4, max: 4 }
protect: true
tasks:
  how-many:
    mode: answer
    check: { oneOf: ["3", 三, 三个], message: count-again }
  on-loan:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: pods, name: novel }, where: { metadata.labels.loan: "yes" } }
        - { object: { resource: pods, name: poems }, where: { metadata.labels.loan: "yes" } }
        - { count: { resource: pods, labels: { loan: "yes" } }, max: 2, message: too-many }
  worn-gone:
    mode: level
    weight: 2
    check:
      all:
        - { absent: { resource: pods, name: fables }, message: some-worn }
        - { absent: { resource: pods, name: globe }, message: some-worn }
        - { absent: { resource: pods, name: songs }, message: some-worn }
        - { count: { resource: pods, labels: { state: new } }, min: 4, message: new-gone }
  two-atlases:
    mode: level
    weight: 2
    keep:
      - { object: { resource: pods, name: atlas } }
    check:
      all:
        - { object: { resource: pods, namespace: archive, name: atlas }, where: { status.phase: Running }, message: no-second-atlas }
        - { container: { resource: pods, namespace: archive, name: atlas }, image: "nginx:1.27" }
