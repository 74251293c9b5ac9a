id: security/rbac
level: fix
minutes: 20
world: { nodes: 1, seed: 39 }
scene:
  apply: [scene/school.yaml]
  verify:
    - { can: get secrets, as: "system:serviceaccount:default:bell" }
    - { can: list pods, as: mia, not: true }
protect: true
tasks:
  who-reads:
    mode: answer
    check: { oneOf: [bell, "system:serviceaccount:default:bell", "default/bell"], message: wrong-account }
  bell:
    keep:
      - { object: { resource: serviceaccounts, name: bell } }
    mode: level
    weight: 2
    check:
      permissions: { serviceAccount: default/bell }
      exactly: [{ verbs: [get], resources: [configmaps] }]
  mia:
    mode: level
    weight: 2
    check:
      permissions: { user: mia }
      atLeast:
        - { verbs: [get, list, watch], resources: [pods] }
        - { verbs: [get], resources: [pods/log] }
      atMost: [{ clusterRole: view }]
  caretaker:
    mode: level
    weight: 2
    check:
      permissions: { user: otto }
      atLeast:
        - { verbs: [get], resources: [deployments.apps] }
        - { verbs: [patch], resources: [deployments.apps/scale] }
      atMost:
        - { clusterRole: view }
        - { verbs: ["*"], resources: [deployments.apps/scale] }
