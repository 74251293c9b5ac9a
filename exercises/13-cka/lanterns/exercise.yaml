id: cka/lanterns
level: exam
exam: { domain: architecture, points: 6 }
minutes: 6
world: { nodes: 1 }
scene:
  apply: [scene/kinds.yaml]
tasks:
  kinds:
    check:
      typed: sort kinds.txt | tr '\n' ' '
      shows: customresourcedefinition.apiextensions.k8s.io/buoys.sea.example.com customresourcedefinition.apiextensions.k8s.io/lanterns.sea.example.com
      says: other-kinds
  meaning:
    check: { typed: cat rhythm.txt, shows: Seconds of light, says: no-meaning }
  lantern:
    weight: 2
    check:
      object: { resource: lanterns.sea.example.com, name: north-pier }
      where: { spec.colour: green, "spec.rhythm[0]": 2, "spec.rhythm[1]": 6 }
