id: extending/write-an-operator
level: build
minutes: 40
world: { nodes: 2, seed: 46 }
scene:
  files:
    - scene/laws/closes.yaml
    - scene/laws/opens.yaml
    - scene/laws/tells.yaml
    - scene/operator.yaml
  verify:
    - { command: ls scene/laws, contains: "closes.yaml\nopens.yaml\ntells.yaml" }
protect: true
tasks:
  opens:
    mode: level
    weight: 2
    check: { finds: scene/laws/opens.yaml, in: operator.yaml, not: true }
  closes:
    mode: level
    needs: [opens]
    weight: 3
    check: { finds: scene/laws/closes.yaml, in: operator.yaml, not: true }
  tells:
    mode: level
    needs: [opens]
    weight: 3
    check: { finds: scene/laws/tells.yaml, in: operator.yaml, not: true }
