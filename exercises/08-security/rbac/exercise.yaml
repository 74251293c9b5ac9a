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
    check: { oneOf: [bell, "system:serviceaccount:default:bell", "default/bell"], message: wrong-account }
  bell:
    keep:
      - { object: { resource: serviceaccounts, name: bell } }
    mode: level
    weight: 2
    check:
      all:
        - { can: get secrets, as: "system:serviceaccount:default:bell", not: true, message: too-broad }
        - { can: get configmaps, as: "system:serviceaccount:default:bell", message: missing-permission }
        - { can: list secrets, as: "system:serviceaccount:default:bell", not: true, message: too-broad }
        - { can: list pods, as: "system:serviceaccount:default:bell", not: true, message: too-broad }
        - { can: update configmaps, as: "system:serviceaccount:default:bell", not: true, message: too-broad }
        - { command: "kubectl auth can-i get configmaps -n kube-system --as=system:serviceaccount:default:bell", contains: "yes", not: true, message: cluster-wide }
  mia:
    mode: level
    weight: 2
    check:
      all:
        - { can: list pods, as: mia }
        - { can: get pods/log, as: mia }
        - { can: get pods, as: mia }
        - { can: watch pods, as: mia }
        - { can: delete pods, as: mia, not: true, message: not-read-only }
        - { can: get secrets, as: mia, not: true, message: not-read-only }
        - { can: create pods, as: mia, not: true, message: not-read-only }
        - { can: patch pods, as: mia, not: true, message: not-read-only }
        - { command: kubectl auth can-i list pods -n kube-system --as=mia, contains: "yes", not: true, message: cluster-wide }
  caretaker:
    mode: level
    weight: 2
    check:
      all:
        - { can: patch deployments.apps/scale, as: otto }
        - { can: get deployments.apps, as: otto }
        - { can: update deployments.apps, as: otto, not: true, message: more-than-scale }
        - { can: patch deployments.apps, as: otto, not: true, message: more-than-scale }
        - { can: delete deployments.apps, as: otto, not: true, message: more-than-scale }
