id: beyond/always-never-eventually
level: explain
minutes: 30
world: { nodes: 2, seed: 62 }
scene:
  verify:
    - { command: ls scene/banks, contains: "eager.yaml\ntidy.yaml" }
tasks:
  twice:
    mode: level
    weight: 2
    check: { finds: law.yaml, in: scene/banks/eager.yaml, runs: 12 }
  lost:
    mode: level
    weight: 2
    check: { finds: law.yaml, in: scene/banks/tidy.yaml, runs: 12 }
  bank:
    mode: level
    weight: 3
    needs: [twice, lost]
    check: { finds: law.yaml, in: bank.yaml, not: true, runs: 12 }
