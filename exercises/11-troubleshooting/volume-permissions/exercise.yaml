id: troubleshooting/volume-permissions
level: fix
minutes: 15
world: { nodes: 2, seed: 71, addOns: [disk-driver] }
scene:
  apply: [scene/billing.yaml]
  verify:
    - { object: { resource: persistentvolumeclaims, name: queue }, where: { status.phase: Bound } }
    - { command: kubectl logs deploy/queue, contains: Permission denied }
    - { command: kubectl logs deploy/signer, contains: Permission denied }
    - { command: kubectl logs deploy/ledger, contains: Operation not permitted }
protect: true
tasks:
  queue:
    keep:
      - { object: { resource: persistentvolumeclaims, name: queue } }
      - object: { resource: deployments.apps, name: queue }
        paths: ["spec.template.spec.containers[name=redis].args", "spec.template.spec.containers[name=redis].volumeMounts[name=data].mountPath", "spec.template.spec.volumes[name=data]"]
        replaceable: true
        message: changed
    check:
      all:
        - { object: { resource: deployments.apps, name: queue }, where: { status.readyReplicas: ">=1", status.updatedReplicas: ">=1", status.unavailableReplicas: absent }, message: not-ready }
        - { command: kubectl exec deploy/queue -c redis -- redis-cli save, contains: OK, message: not-writable }
        - { command: kubectl exec deploy/queue -c redis -- id -u | grep -x 999, contains: "999", message: wrong-user }
  signer:
    keep:
      - object: { resource: deployments.apps, name: signer }
        paths: ["spec.template.spec.containers[name=signer].command"]
        replaceable: true
        message: changed
    check:
      all:
        - { object: { resource: deployments.apps, name: signer }, where: { status.readyReplicas: ">=1", status.updatedReplicas: ">=1", status.unavailableReplicas: absent }, message: not-ready }
        - { command: kubectl exec deploy/signer -c signer -- cat /etc/signing/key, contains: example-key, message: not-readable }
        - { command: kubectl exec deploy/signer -c signer -- id -u | grep -x 1500, contains: "1500", message: wrong-user }
        - { command: "kubectl exec deploy/signer -c signer -- stat -L -c '%A.' /etc/signing/key", contains: "---.", message: public }
  ledger:
    keep:
      - { object: { resource: persistentvolumeclaims, name: ledger } }
    check:
      all:
        - { object: { resource: deployments.apps, name: ledger }, where: { status.readyReplicas: ">=1", status.updatedReplicas: ">=1", status.unavailableReplicas: absent }, message: not-ready }
        - { command: kubectl exec deploy/ledger -c postgres -- pg_isready, contains: accepting connections, message: not-ready }
        - { command: kubectl exec deploy/ledger -c postgres -- id -u | grep -x 999, contains: "999", message: wrong-user }
        - object: { resource: deployments.apps, name: ledger }
          where:
            "spec.template.spec.volumes[name=data].persistentVolumeClaim.claimName": ledger
            "spec.template.spec.containers[name=postgres].volumeMounts[name=data].mountPath": /var/lib/postgresql/data
          message: not-on-claim
        - command: kubectl exec deploy/ledger -c postgres -- find /var/lib/postgresql/data -type d -user 999 -perm 700
          contains: /var/lib/postgresql/data
          message: not-on-claim
