id: cka/lanterns
level: exam
exam: { domain: architecture, points: 6, lesson: extending/custom-resources }
minutes: 6
world: { nodes: 1 }
scene:
  apply: [scene/kinds.yaml]
tasks:
  kinds:
    check:
      command: sort kinds.txt | tr '\n' ' '
      contains: customresourcedefinition.apiextensions.k8s.io/buoys.sea.example.com customresourcedefinition.apiextensions.k8s.io/lanterns.sea.example.com
      message: other-kinds
  meaning:
    check: { command: cat rhythm.txt, contains: Seconds of light, message: no-meaning }
  lantern:
    weight: 2
    check:
      object: { resource: lanterns.sea.example.com, name: north-pier }
      where: { spec.colour: green, "spec.rhythm[0]": 2, "spec.rhythm[1]": 6 }
