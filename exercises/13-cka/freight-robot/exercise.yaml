id: cka/freight-robot
level: exam
exam: { domain: architecture, points: 6, lesson: security/rbac }
minutes: 5
world: { nodes: 1 }
scene:
  apply: [scene/harbour.yaml]
protect: true
tasks:
  may:
    weight: 2
    check:
      all:
        - { object: { resource: serviceaccounts, namespace: freight, name: robot } }
        - permissions: { serviceAccount: freight/robot }
          atLeast: [{ namespace: freight, verbs: [get, list, create, patch], resources: [deployments.apps] }]
  only:
    check:
      all:
        - { command: "for v in get list create patch; do kubectl auth can-i $v deployments.apps -n freight --as=system:serviceaccount:freight:robot; done", contains: "yes", message: nothing-attempted }
        - permissions: { serviceAccount: freight/robot }
          atMost: [{ namespace: freight, verbs: [get, list, create, patch], resources: [deployments.apps] }]
  runs:
    check:
      all:
        - { container: { resource: pods, namespace: freight, name: crane }, image: "nginx:1.27" }
        - object: { resource: pods, namespace: freight, name: crane }
          where: { spec.serviceAccountName: robot, status.phase: Running }
          message: crane-alone
