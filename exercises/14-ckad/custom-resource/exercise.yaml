id: ckad/custom-resource
level: exam
minutes: 5
exam: { domain: environment, points: 5, lesson: extending/custom-resources }
world: { nodes: 1, seed: 10 }
scene:
  apply: [scene/lamps.yaml, scene/north.yaml]
  verify:
    - { command: kubectl get lamps, contains: north }
protect: true
tasks:
  kinds:
    mode: level
    check:
      command: echo "=$(tr -d ' ' < kinds.txt | grep . | sort | tr '\n' ,)="
      contains: =Foghorn,Lamp,=
      message: other-kinds
  south:
    keep:
      - { object: { resource: customresourcedefinitions.apiextensions.k8s.io, labels: {} }, paths: [spec] }
    mode: level
    weight: 2
    check:
      object: { resource: lamps.coast.example, name: south }
      where: { spec.colour: red, spec.rhythm.flashes: 3, spec.rhythm.everySeconds: 12 }
  north:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: lamps.coast.example, name: north } }
        - object: { resource: lamps.coast.example, name: north }
          where: { spec.colour: white, spec.rhythm.flashes: 2, spec.rhythm.everySeconds: 5 }
          message: other-north
