id: api/list-and-watch
level: explain
minutes: 20
world: { nodes: 1, seed: 10 }
scene:
  apply: [scene/tree.yaml, scene/april.yaml, scene/may.yaml, scene/june.yaml]
  files: [scene/note.yaml]
  verify:
    - { object: { resource: configmaps, name: nest }, where: { data.eggs: "3" } }
protect: true
tasks:
  most:
    mode: answer
    weight: 2
    check: { oneOf: ["5", 五, 五个], message: miscounted }
  next:
    mode: answer
    check: { choice: "4711", options: ["4710", "4711", "4712", now] }
  gone:
    mode: answer
    check: { choice: relist, options: [watch-from-now, retry, relist] }
  twigs:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: configmaps, name: nest }, where: { data.twigs: soft }, message: no-twigs }
        - { object: { resource: configmaps, name: nest }, where: { data.eggs: "3" }, message: eggs-gone }
