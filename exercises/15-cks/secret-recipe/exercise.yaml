id: cks/secret-recipe
level: exam
minutes: 6
exam: { domain: microservices, points: 6, lesson: configuration/configmaps-and-secrets }
world: { nodes: 1, seed: 8 }
scene:
  apply: [scene/kitchen.yaml]
tasks:
  quiet:
    mode: eventually
    within: 10
    weight: 2
    check: { command: kubectl exec deploy/kitchen -- env, contains: nutmeg, not: true, message: told-everybody }
  file:
    mode: eventually
    within: 10
    weight: 2
    check:
      all:
        - { command: kubectl exec deploy/kitchen -- cat /etc/recipe/spice, contains: nutmeg, message: no-recipe }
        - { command: "kubectl exec deploy/kitchen -- ls -lL /etc/recipe/spice", contains: "-r--------", message: open-book }
