id: troubleshooting/usage-logs-signals
level: do
minutes: 20
world: { nodes: 2, seed: 60 }
scene:
  apply: [scene/floors.yaml, scene/house.yaml]
  verify:
    - { command: kubectl logs -n cellar boiler, contains: all is well }
    - { object: { resource: pods, namespace: first-floor, name: grand-piano }, where: { status.phase: Pending } }
protect: true
tasks:
  measured:
    mode: level
    check: { command: kubectl top nodes, contains: node-1, message: no-metrics }
  loud:
    mode: answer
    check: { oneOf: [inventor, pod/inventor, attic/inventor, the inventor], message: not-them }
  heavy:
    mode: answer
    check: { oneOf: [collector, pod/collector, attic/collector, the collector], message: not-them }
  boiler:
    mode: level
    check:
      all:
        - { command: "grep -E '(^|Z |] )lit$' boiler.txt", contains: lit, message: too-late }
        - { command: "grep 'going out$' boiler.txt", contains: valve 7, message: too-late }
  key:
    mode: answer
    check: { oneOf: [blue pot, the blue pot, under the blue pot, the key is under the blue pot, 蓝色的花盆, 蓝色花盆下面], message: no-key }
  homeless:
    mode: answer
    check: { oneOf: [grand-piano, pod/grand-piano, first-floor/grand-piano, the grand piano, grand piano], message: not-them }
