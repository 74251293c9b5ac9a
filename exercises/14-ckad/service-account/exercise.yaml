id: ckad/service-account
level: exam
minutes: 7
exam: { domain: environment, points: 7, lesson: security/service-accounts }
world: { nodes: 1, seed: 11 }
scene:
  apply: [scene/library.yaml]
protect: true
tasks:
  catalogue:
    keep:
      - { object: { resource: roles.rbac.authorization.k8s.io, namespace: library, labels: {} }, paths: [rules] }
      - { object: { resource: rolebindings.rbac.authorization.k8s.io, namespace: library, labels: {} }, paths: [subjects] }
    mode: level
    weight: 3
    check:
      all:
        - { object: { resource: serviceaccounts, namespace: library, name: reader } }
        - { object: { resource: deployments.apps, namespace: library, name: catalogue } }
        - object: { resource: deployments.apps, namespace: library, name: catalogue }
          where: { spec.template.spec.serviceAccountName: reader }
          message: too-mighty
        - { permissions: { serviceAccount: library/reader }, exactly: [{ namespace: library, verbs: [get, list], resources: [configmaps] }] }
        - { command: kubectl logs -n library deploy/catalogue, contains: moby-dick, message: knows-no-books }
  cleaner:
    mode: level
    weight: 2
    check:
      command: kubectl exec -n library deploy/cleaner -- ls /var/run/secrets/kubernetes.io/serviceaccount
      contains: No such file
      message: has-a-key
  guard:
    keep:
      - { object: { resource: roles.rbac.authorization.k8s.io, namespace: library, labels: {} }, paths: [rules] }
      - { object: { resource: rolebindings.rbac.authorization.k8s.io, namespace: library, labels: {} }, paths: [subjects] }
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: serviceaccounts, namespace: library, name: guard } }
        - { permissions: { serviceAccount: library/guard }, exactly: [{ namespace: library, verbs: [list, delete], resources: [pods] }] }
