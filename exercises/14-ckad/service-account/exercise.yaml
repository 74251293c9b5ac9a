id: ckad/service-account
level: exam
minutes: 7
exam: { domain: environment, points: 7, lesson: security/service-accounts }
world: { nodes: 1, seed: 11 }
scene:
  apply: [scene/library.yaml]
tasks:
  catalogue:
    keep:
      - { object: { resource: roles.rbac.authorization.k8s.io, namespace: library, labels: {} }, paths: [rules] }
      - { object: { resource: rolebindings.rbac.authorization.k8s.io, namespace: library, labels: {} }, paths: [subjects] }
    mode: level
    weight: 3
    check:
      all:
        - { command: kubectl logs -n library deploy/catalogue, contains: moby-dick, message: knows-no-books }
        - object: { resource: deployments.apps, namespace: library, name: catalogue }
          where: { spec.template.spec.serviceAccountName: reader }
          message: too-mighty
  cleaner:
    mode: level
    weight: 2
    check:
      command: kubectl exec -n library deploy/cleaner -- ls /var/run/secrets/kubernetes.io/serviceaccount
      contains: No such file
      message: has-a-key
  guard:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: serviceaccounts, namespace: library, name: guard } }
        - { command: "kubectl auth can-i delete pods -n library --as=system:serviceaccount:library:guard", contains: "yes", message: may-not-throw-out }
        - { command: "kubectl auth can-i list pods -n library --as=system:serviceaccount:library:guard", contains: "yes", message: may-not-throw-out }
        - command: >-
            for resource in configmaps secrets services deployments; do for verb in list delete; do
            kubectl auth can-i $verb $resource -n library --as=system:serviceaccount:library:guard; done; done
          contains: "yes"
          not: true
          message: may-burn-books
        - command: >-
            for verb in get watch create update patch deletecollection; do
            kubectl auth can-i $verb pods -n library --as=system:serviceaccount:library:guard; done
          contains: "yes"
          not: true
          message: extra-verbs
        - command: for verb in list delete; do kubectl auth can-i $verb pods -n default --as=system:serviceaccount:library:guard; done
          contains: "yes"
          not: true
          message: elsewhere-too
