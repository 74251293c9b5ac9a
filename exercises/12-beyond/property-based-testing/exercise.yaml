id: beyond/property-based-testing
level: explain
minutes: 20
world: { nodes: 2, seed: 625 }
scene:
  files: [scene/checkout.yaml, scene/mutants/no-probe.yaml, scene/mutants/one-replica.yaml, scene/mutants/recreate.yaml]
  verify:
    - { command: ls scene/mutants, contains: "no-probe.yaml\none-replica.yaml\nrecreate.yaml" }
protect: true
tasks:
  holds:
    mode: level
    check: { finds: check.yaml, in: scene/checkout.yaml, not: true, runs: 6, original: manifests }
  recreate:
    mode: level
    weight: 2
    needs: [holds]
    check: { finds: check.yaml, in: scene/mutants/recreate.yaml, runs: 6, original: manifests }
  one-replica:
    mode: level
    weight: 2
    needs: [holds]
    check: { finds: check.yaml, in: scene/mutants/one-replica.yaml, runs: 6, original: manifests }
  no-probe:
    mode: level
    weight: 2
    needs: [holds]
    check: { finds: check.yaml, in: scene/mutants/no-probe.yaml, runs: 6, original: manifests }
