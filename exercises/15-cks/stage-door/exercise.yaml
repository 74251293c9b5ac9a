id: cks/stage-door
level: exam
minutes: 6
exam: { domain: hardening, points: 8, lesson: security/rbac }
world: { nodes: 1, seed: 3 }
scene:
  apply: [scene/theatre.yaml]
  verify:
    - { can: list secrets, as: "system:anonymous" }
protect: true
tasks:
  strangers:
    mode: level
    weight: 2
    keep:
      - { object: { resource: clusterrolebindings.rbac.authorization.k8s.io, labels: { kubernetes.io/bootstrapping: rbac-defaults } }, paths: [subjects] }
      - { object: { resource: clusterroles.rbac.authorization.k8s.io, labels: { kubernetes.io/bootstrapping: rbac-defaults } }, paths: [rules] }
    check:
      all:
        - { permissions: { user: "system:anonymous" }, exactly: [{ namespace: "*", clusterRole: "system:public-info-viewer" }] }
        - permissions: { group: "system:authenticated" }
          exactly: [{ namespace: "*", clusterRole: "system:discovery" }, { namespace: "*", clusterRole: "system:basic-user" }]
        - { permissions: { serviceAccount: default/default }, exactly: [{ namespace: "*", clusterRole: "system:discovery" }] }
  prompter:
    # The groups lose their access first, so that this task does not depend on the other.
    mode: eventually
    when: kubectl get clusterrolebinding open-rehearsal -o json | jq '.subjects |= map(select(.kind != "Group"))' | kubectl replace -f -
    within: 2
    weight: 2
    keep:
      - { object: { resource: serviceaccounts, name: prompter } }
    check: { permissions: { serviceAccount: default/prompter }, exactly: [{ verbs: [get], resources: [configmaps] }] }
