id: api/reconcile-loop
level: build
minutes: 30
world: { nodes: 2, seed: 11 }
scene:
  files: [scene/keeper.yaml, scene/laws/fewer.yaml, scene/laws/more.yaml, scene/laws/trouble.yaml]
  verify:
    - { command: ls scene/laws, contains: "fewer.yaml\nmore.yaml\ntrouble.yaml" }
protect: true
tasks:
  fewer:
    mode: level
    weight: 2
    check: { finds: scene/laws/fewer.yaml, in: keeper.yaml, not: true }
  more:
    mode: level
    weight: 2
    needs: [fewer]
    check: { finds: scene/laws/more.yaml, in: keeper.yaml, not: true }
  trouble:
    mode: level
    weight: 3
    needs: [more]
    check: { finds: scene/laws/trouble.yaml, in: keeper.yaml, not: true }
