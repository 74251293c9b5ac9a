id: cks/secret-recipe
level: exam
minutes: 6
exam: { domain: microservices, points: 6 }
world: { nodes: 1, seed: 8 }
scene:
  apply: [scene/kitchen.yaml]
tasks:
  quiet:
    mode: eventually
    within: 10
    weight: 2
    check: { typed: kubectl exec deploy/kitchen -- env, shows: nutmeg, not: true, says: told-everybody }
  file:
    mode: eventually
    within: 10
    weight: 2
    check:
      all:
        - { typed: kubectl exec deploy/kitchen -- cat /etc/recipe/spice, shows: nutmeg, says: no-recipe }
        - { typed: "kubectl exec deploy/kitchen -- ls -lL /etc/recipe/spice", shows: "-r--------", says: open-book }
