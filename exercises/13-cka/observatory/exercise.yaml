id: cka/observatory
level: exam
exam: { domain: troubleshooting, points: 5, lesson: troubleshooting/usage-logs-signals }
minutes: 5
world: { nodes: 1 }
scene:
  apply: [scene/namespaces.yaml, scene/observatory.yaml]
  verify:
    - { object: { resource: pods, namespace: hill, name: observatory }, where: { "status.containerStatuses[name=dome].restartCount": 1 } }
protect: true
tasks:
  comets:
    keep:
      - { object: { resource: pods, namespace: hill, name: observatory } }
    weight: 2
    check:
      all:
        - { command: cat comets.txt, contains: "21:14 comet in the east", message: other-lines }
        - { command: cat comets.txt, contains: "23:40 comet, gone again", message: other-lines }
        - { command: 'echo "<$(grep -c . comets.txt)>"', contains: <2>, message: other-lines }
  dome:
    weight: 2
    check: { command: cat dome.txt, contains: snow on the rail, message: wrong-night }
