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
      all:
        - { object: { resource: serviceaccounts, namespace: freight, name: robot } }
        - command: for v in get list create patch; do kubectl auth can-i $v deployments.apps -n freight --as=system:serviceaccount:freight:robot; done | grep -cx yes
          contains: "4"
          message: may-not-all
  only:
    needs: [may]
    check:
      command: >-
        for what in "delete deployments.apps -n freight" "deletecollection deployments.apps -n freight"
        "update deployments.apps -n freight" "watch deployments.apps -n freight" "get statefulsets.apps -n freight"
        "get replicasets.apps -n freight" "get pods -n freight" "get secrets -n freight"
        "get deployments.apps -n passengers" "patch deployments.apps -n passengers" "get deployments.apps -n default" "get nodes";
        do kubectl auth can-i $what --as=system:serviceaccount:freight:robot 2> /dev/null | grep -qx yes && echo "can $what"; done | head -n 1
      contains: "can "
      not: true
      message: more-than-asked
  runs:
    check:
      object: { resource: pods, namespace: freight, name: crane }
      where: { spec.serviceAccountName: robot, "spec.containers[0].image": "*nginx:1.27", status.phase: Running }
      message: crane-alone
