id: cks/cider-press
level: exam
minutes: 8
exam: { domain: cluster, points: 8, lesson: networking/network-policies }
world: { nodes: 1, seed: 1, addOns: [kube-network-policies] }
scene:
  apply: [scene/namespace.yaml, scene/orchard.yaml]
tasks:
  closed:
    mode: level
    weight: 2
    check:
      all:
        - { reach: "cellar.orchard:80", from: { name: wasp }, not: true }
        - { reach: "cellar.orchard:80", from: { namespace: orchard, name: ladder }, not: true }
        - { reach: "gate.default:80", from: { namespace: orchard, name: press }, not: true }
        - { reach: "gate.default:80", from: { namespace: orchard, name: ladder }, not: true }
  press:
    mode: level
    weight: 2
    needs: [closed]
    check: { reach: "cellar:80", from: { namespace: orchard, name: press } }
