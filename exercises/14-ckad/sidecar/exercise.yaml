id: ckad/sidecar
level: exam
minutes: 8
exam: { domain: build, points: 6, lesson: pods/several-containers }
world: { nodes: 1, seed: 3 }
scene:
  apply: [scene/shelf.yaml, scene/lighthouse.yaml]
  verify:
    - { command: kubectl exec deploy/keeper -- cat /logbook/night.txt, contains: the lamp is lit }
protect: true
tasks:
  kept:
    keep:
      - { object: { resource: deployments.apps, name: keeper }, paths: ["spec.template.spec.containers[name=keeper].command"], replaceable: true }
    mode: level
    weight: 3
    check:
      all:
        - object: { resource: persistentvolumeclaims, name: logbook }
          where: { status.phase: Bound, spec.resources.requests.storage: 200Mi, "spec.accessModes[0]": ReadWriteOnce, "spec.accessModes[1]": absent }
        - command: kubectl get deployment keeper -o json | jq -c '[.spec.template.spec.volumes[]?.persistentVolumeClaim.claimName]'
          contains: '"logbook"'
          message: claim-not-used
        - command: >-
            kubectl exec deploy/keeper -c keeper -- sh -c 'echo a ship passed >> /logbook/night.txt' &&
            kubectl delete pod -l app=keeper --wait > /dev/null && sleep 8 && kubectl exec deploy/keeper -c keeper -- cat /logbook/night.txt
          contains: a ship passed
          message: forgotten
  reader:
    keep:
      - { object: { resource: deployments.apps, name: keeper }, paths: ["spec.template.spec.containers[name=keeper].command"], replaceable: true }
    mode: eventually
    when: kubectl exec deploy/keeper -c keeper -- sh -c 'echo a ship passed >> /logbook/night.txt'
    within: 12
    weight: 3
    check:
      all:
        - object: { resource: deployments.apps, name: keeper }
          where: { "spec.template.spec.initContainers[name=reader].restartPolicy": Always }
          message: no-sidecar
        - { container: { resource: deployments.apps, name: keeper }, named: reader, image: "busybox:1.36" }
        - object: { resource: pods, labels: { app: keeper } }
          where: { "status.initContainerStatuses[name=reader].state.running": present }
          message: not-running
        - { command: kubectl logs deploy/keeper -c reader, contains: a ship passed, message: reads-nothing }
