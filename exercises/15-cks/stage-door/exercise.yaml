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
    keep:
      - { object: { resource: clusterrolebindings.rbac.authorization.k8s.io, name: "system:discovery" }, paths: [subjects] }
      - { object: { resource: clusterrolebindings.rbac.authorization.k8s.io, name: "system:public-info-viewer" }, paths: [subjects] }
    check:
      all:
        - { can: list secrets, as: "system:anonymous", not: true }
        - { can: create pods, as: "system:anonymous", not: true }
        - { can: get configmaps, as: "system:anonymous", not: true }
        - { can: list secrets, as: "system:serviceaccount:default:default", not: true }
        - { can: create pods, as: "system:serviceaccount:default:default", not: true }
        - { can: get configmaps, as: "system:serviceaccount:default:default", not: true }
        - { can: list secrets, as: "jane", not: true }
        - { can: create pods, as: "jane", not: true }
        - { can: get configmaps, as: "jane", not: true }
  prompter:
    mode: level
    weight: 2
    keep:
      - { object: { resource: serviceaccounts, name: prompter } }
    check:
      all:
        - { can: get configmaps, as: "system:serviceaccount:default:prompter" }
        - { can: list configmaps, as: "system:serviceaccount:default:prompter", not: true }
        - { can: watch configmaps, as: "system:serviceaccount:default:prompter", not: true }
        - { can: create configmaps, as: "system:serviceaccount:default:prompter", not: true }
        - { can: update configmaps, as: "system:serviceaccount:default:prompter", not: true }
        - { can: patch configmaps, as: "system:serviceaccount:default:prompter", not: true }
        - { can: delete configmaps, as: "system:serviceaccount:default:prompter", not: true }
        - { can: get secrets, as: "system:serviceaccount:default:prompter", not: true }
        - { can: list secrets, as: "system:serviceaccount:default:prompter", not: true }
        - { can: get pods, as: "system:serviceaccount:default:prompter", not: true }
        - command: kubectl auth can-i get configmaps -n kube-system --as=system:serviceaccount:default:prompter
          contains: "yes"
          not: true
          message: other-namespaces
