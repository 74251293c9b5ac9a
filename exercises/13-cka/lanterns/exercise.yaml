id: cka/lanterns
level: exam
exam: { domain: architecture, points: 6, lesson: extending/custom-resources }
minutes: 6
world: { nodes: 1 }
scene:
  apply: [scene/kinds.yaml]
protect: true
tasks:
  kinds:
    check:
      command: echo "<"$(sed 's#^[^ ]*/##' kinds.txt | tr -d ' ' | sort)">"
      contains: <buoys.sea.example.com lanterns.sea.example.com>
      message: other-kinds
  meaning:
    check:
      all:
        - { command: cat rhythm.txt, contains: Seconds of light, message: no-meaning }
        - { command: cat rhythm.txt, contains: What ships see, not: true, message: other-fields }
  lantern:
    keep:
      - { object: { resource: customresourcedefinitions.apiextensions.k8s.io, name: lanterns.sea.example.com }, paths: [spec.versions], message: crd-changed }
    weight: 2
    check:
      object: { resource: lanterns.sea.example.com, name: north-pier }
      where: { spec.colour: green, "spec.rhythm[0]": 2, "spec.rhythm[1]": 6 }
