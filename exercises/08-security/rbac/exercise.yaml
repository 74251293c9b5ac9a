id: security/rbac
level: fix
minutes: 20
world: { nodes: 1, seed: 39 }
scene:
  apply: [scene/school.yaml]
  verify:
    - { can: get secrets, as: "system:serviceaccount:default:bell" }
    - { can: list pods, as: mia, not: true }
tasks:
  who-reads:
    mode: answer
    check: { oneOf: [bell, "system:serviceaccount:default:bell", "default/bell"], message: not-this-one }
  bell:
    mode: level
    weight: 2
    check:
      all:
        - { can: get secrets, as: "system:serviceaccount:default:bell", not: true, message: still-reads }
        - { can: get configmaps, as: "system:serviceaccount:default:bell", message: deaf }
  mia:
    mode: level
    weight: 2
    check:
      all:
        - { can: list pods, as: mia }
        - { can: get pods/log, as: mia }
        - { can: delete pods, as: mia, not: true, message: too-much }
        - { can: get secrets, as: mia, not: true, message: too-much }
  caretaker:
    mode: level
    weight: 2
    check:
      all:
        - { can: update deployments.apps/scale, as: otto }
        - { can: get deployments.apps, as: otto }
        - { can: update deployments.apps, as: otto, not: true, message: more-than-scale }
