id: api/list-and-watch
level: explain
minutes: 20
world: { nodes: 1, seed: 10 }
scene:
  apply: [scene/opening-hours.yaml, scene/discount-v1.yaml, scene/discount-v2.yaml, scene/discount-v3.yaml]
  files: [scene/stale-copy.yaml]
  verify:
    - { object: { resource: configmaps, name: discount }, where: { data.percent: "3" } }
protect: true
tasks:
  highest-value:
    mode: answer
    weight: 2
    check: { oneOf: ["5", 5%, 5 %, 五, 五个], message: not-highest }
  resume-version:
    mode: answer
    check: { choice: "4711", options: ["4710", "4711", "4712", now] }
  watch-expired:
    mode: answer
    check: { choice: relist, options: [watch-from-now, retry, relist] }
  resolve-conflict:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: configmaps, name: discount }, where: { data.until: Sunday }, message: entry-missing }
        - { object: { resource: configmaps, name: discount }, where: { data.percent: "3" }, message: value-overwritten }
