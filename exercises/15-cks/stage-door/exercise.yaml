id: cks/stage-door
level: exam
minutes: 6
exam: { domain: hardening, points: 8, lesson: security/rbac }
world: { nodes: 1, seed: 3 }
scene:
  apply: [scene/theatre.yaml]
  verify:
    - { can: list secrets, as: "system:anonymous" }
tasks:
  strangers:
    mode: level
    weight: 2
    check:
      all:
        - { can: list secrets, as: "system:anonymous", not: true }
        - { can: list pods, as: "system:anonymous", not: true }
        - { can: list pods, as: "system:serviceaccount:default:default", not: true }
  prompter:
    mode: level
    weight: 2
    needs: [strangers]
    check:
      all:
        - { can: get configmaps, as: "system:serviceaccount:default:prompter" }
        - { can: list secrets, as: "system:serviceaccount:default:prompter", not: true }
        - { can: delete configmaps, as: "system:serviceaccount:default:prompter", not: true }
