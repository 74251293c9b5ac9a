id: extending/write-an-operator
level: build
minutes: 40
world: { nodes: 2, seed: 46 }
scene:
  files:
    - scene/checks/cleanup.yaml
    - scene/checks/scale.yaml
    - scene/checks/status.yaml
    - scene/operator.yaml
  verify:
    - { command: ls scene/checks, contains: "cleanup.yaml\nscale.yaml\nstatus.yaml" }
protect: true
tasks:
  scale:
    mode: level
    weight: 2
    check: { finds: scene/checks/scale.yaml, in: operator.yaml, not: true }
  cleanup:
    mode: level
    needs: [scale]
    weight: 3
    check: { finds: scene/checks/cleanup.yaml, in: operator.yaml, not: true }
  status:
    mode: level
    needs: [scale]
    weight: 3
    check: { finds: scene/checks/status.yaml, in: operator.yaml, not: true }
