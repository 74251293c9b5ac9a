id: cka/observatory
level: exam
exam: { domain: troubleshooting, points: 5 }
minutes: 5
world: { nodes: 1 }
scene:
  apply: [scene/namespaces.yaml, scene/observatory.yaml]
  holds:
    - { object: { resource: pods, namespace: hill, name: observatory }, where: { "status.containerStatuses[name=dome].restartCount": 1 } }
tasks:
  comets:
    weight: 2
    check: { typed: cat comets.txt, shows: "21:14 comet in the east\n23:40 comet, gone again", says: other-lines }
  dome:
    weight: 2
    check: { typed: cat dome.txt, shows: snow on the rail, says: wrong-night }
