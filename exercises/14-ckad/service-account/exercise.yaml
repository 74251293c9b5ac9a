id: ckad/service-account
level: exam
minutes: 7
exam: { domain: environment, points: 7 }
world: { nodes: 1, seed: 11 }
scene:
  apply: [scene/library.yaml]
tasks:
  catalogue:
    mode: level
    weight: 3
    check:
      all:
        - { typed: kubectl logs -n library deploy/catalogue, shows: moby-dick, says: knows-no-books }
        - object: { resource: deployments.apps, namespace: library, name: catalogue }
          where: { spec.template.spec.serviceAccountName: reader }
          says: too-mighty
  cleaner:
    mode: level
    weight: 2
    check:
      typed: kubectl exec -n library deploy/cleaner -- ls /var/run/secrets/kubernetes.io/serviceaccount
      shows: No such file
      says: has-a-key
  guard:
    mode: level
    weight: 2
    check:
      all:
        - { typed: "kubectl auth can-i delete pods -n library --as=system:serviceaccount:library:guard", shows: "yes", says: may-not-throw-out }
        - { typed: "kubectl auth can-i list pods -n library --as=system:serviceaccount:library:guard", shows: "yes", says: may-not-throw-out }
        - { typed: "kubectl auth can-i delete configmaps -n library --as=system:serviceaccount:library:guard", shows: "no", says: may-burn-books }
        - { typed: "kubectl auth can-i delete pods -n default --as=system:serviceaccount:library:guard", shows: "no", says: elsewhere-too }
