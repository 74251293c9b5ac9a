id: api/list-and-watch
level: explain
minutes: 20
world: { nodes: 1, seed: 10 }
scene:
  apply: [scene/tree.yaml, scene/april.yaml, scene/may.yaml, scene/june.yaml]
  verify:
    - { object: { resource: configmaps, name: nest }, where: { data.eggs: "3" } }
tasks:
  most:
    mode: answer
    weight: 2
    check: { oneOf: ["5", five, 五, 五个, 5 eggs], message: miscounted }
  next:
    mode: answer
    check: { oneOf: ["4711"], message: leaves-a-gap }
  gone:
    mode: answer
    check: { oneOf: [b, (b), b)], message: not-that-way }
  twigs:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: configmaps, name: nest }, where: { data.twigs: soft }, message: no-twigs }
        - { object: { resource: configmaps, name: nest }, where: { data.eggs: "3" }, message: eggs-gone }
