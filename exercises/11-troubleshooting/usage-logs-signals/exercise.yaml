id: troubleshooting/usage-logs-signals
level: do
minutes: 20
world: { nodes: 2, seed: 60 }
scene:
  apply: [scene/floors.yaml, scene/house.yaml]
  holds:
    - { typed: kubectl logs -n cellar boiler, shows: all is well }
    - { object: { resource: pods, namespace: first-floor, name: grand-piano }, where: { status.phase: Pending } }
tasks:
  measured:
    mode: level
    check: { typed: kubectl top nodes, shows: node-1, says: nobody-measures }
  loud:
    mode: answer
    check: { oneOf: [inventor, attic/inventor, the inventor], says: not-them }
  heavy:
    mode: answer
    check: { oneOf: [collector, attic/collector, the collector], says: not-them }
  boiler:
    mode: level
    check: { typed: cat boiler.txt, shows: valve 7, says: too-late }
  key:
    mode: answer
    check: { oneOf: [blue pot, the blue pot, under the blue pot, the key is under the blue pot, 蓝色的花盆, 蓝色花盆下面], says: no-key }
  homeless:
    mode: answer
    check: { oneOf: [grand-piano, first-floor/grand-piano, the grand piano, grand piano], says: not-them }
