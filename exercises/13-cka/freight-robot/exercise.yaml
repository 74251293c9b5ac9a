id: cka/freight-robot
level: exam
exam: { domain: architecture, points: 6, lesson: security/rbac }
minutes: 5
world: { nodes: 1 }
scene:
  apply: [scene/harbour.yaml]
tasks:
  may:
    weight: 2
    check:
      command: for v in get list create patch; do kubectl auth can-i $v deployments -n freight --as=system:serviceaccount:freight:robot; done | grep -c yes
      contains: "4"
      message: may-not-all
  only:
    needs: [may]
    check:
      command: >-
        for what in "delete deployments -n freight" "get secrets -n freight" "patch deployments -n passengers" "get nodes";
        do kubectl auth can-i $what --as=system:serviceaccount:freight:robot 2> /dev/null; done | grep -c no
      contains: "4"
      message: more-than-asked
  runs:
    check:
      object: { resource: pods, namespace: freight, name: crane }
      where: { spec.serviceAccountName: robot, status.phase: Running }
      message: crane-alone
