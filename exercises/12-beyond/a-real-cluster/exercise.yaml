id: beyond/a-real-cluster
level: fix
minutes: 10
world: { nodes: 2, seed: 64, addOns: [local-path-storage] }
scene:
  apply: [scene/claim.yaml, scene/db.yaml, shop/web.yaml, shop/web-service.yaml]
  command: kubectl annotate storageclass local-path storageclass.kubernetes.io/is-default-class=true
  verify:
    - { object: { resource: pods, labels: { app: db } }, where: { status.phase: Pending } }
protect: true
tasks:
  storage:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: persistentvolumeclaims, name: db-data }, where: { status.phase: Bound }, message: not-bound }
        - running: { resource: deployments.apps, name: db }
          where: { "spec.volumes[*].persistentVolumeClaim.claimName": db-data }
        - command: >-
            kubectl get deployment db -o json | jq -c '.spec.template.spec | (.volumes[] | select(.persistentVolumeClaim.claimName == "db-data").name) as $volume
            | {mounts: [.containers[].volumeMounts[]? | select(.name == $volume)]}'
          where: { "mounts[mountPath=/var/lib/mysql]": present }
          message: not-mounted
  portable:
    mode: level
    check:
      # The API server reads a null field as unset.
      command: kubectl create -f scene/claim.yaml --dry-run=client -o json | jq '.spec |= with_entries(select(.value != null))'
      where: { metadata.name: db-data, spec.storageClassName: absent, spec.volumeName: absent, spec.selector: absent }
      message: names-a-class
  budget:
    mode: level
    check:
      command: >-
        kubectl get pdb/web deployment/web -o json |
        jq '.items | {allowed: .[0].status.disruptionsAllowed, otherPods: (.[0].status.expectedPods - .[1].spec.replicas)}'
      where: { allowed: 1, otherPods: 0 }
      message: wrong-budget
