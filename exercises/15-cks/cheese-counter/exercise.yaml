id: cks/cheese-counter
level: exam
minutes: 5
exam: { domain: supply-chain, points: 5, lesson: security/supply-chain }
world: { nodes: 1, seed: 10 }
scene:
  apply: [scene/cheese.yaml]
  files: [scene/brie.spdx.json, scene/feta.spdx.json, scene/gouda.spdx.json]
protect: true
tasks:
  hole:
    mode: level
    weight: 2
    keep:
      - { object: { resource: deployments.apps, name: gouda } }
    check:
      object: { resource: deployments.apps, name: gouda }
      where: { spec.replicas: 0 }
      message: still-sold
  others:
    mode: level
    keep:
      - { object: { resource: deployments.apps, name: brie }, paths: [spec.template] }
      - { object: { resource: deployments.apps, name: feta }, paths: [spec.template] }
    check:
      all:
        - { absent: { resource: deployments.apps, name: gouda }, where: { spec.replicas: ">=1" }, message: nothing-attempted }
        - { object: { resource: deployments.apps, name: brie }, where: { spec.replicas: 1 }, message: harmless-one }
        - { object: { resource: deployments.apps, name: feta }, where: { spec.replicas: 1 }, message: harmless-one }
