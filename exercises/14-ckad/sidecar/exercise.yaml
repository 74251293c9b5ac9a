id: ckad/sidecar
level: exam
minutes: 8
exam: { domain: build, points: 6 }
world: { nodes: 1, seed: 3 }
scene:
  apply: [scene/shelf.yaml, scene/lighthouse.yaml]
  holds:
    - { typed: kubectl exec deploy/keeper -- cat /logbook/night.txt, shows: the lamp is lit }
tasks:
  kept:
    mode: level
    weight: 3
    check:
      all:
        - object: { resource: persistentvolumeclaims, name: logbook }
          where: { status.phase: Bound, spec.resources.requests.storage: 200Mi }
        - typed: >-
            kubectl exec deploy/keeper -c keeper -- sh -c 'echo a ship passed >> /logbook/night.txt' &&
            kubectl delete pod -l app=keeper --wait > /dev/null && sleep 8 && kubectl exec deploy/keeper -c keeper -- cat /logbook/night.txt
          shows: a ship passed
          says: forgotten
  reader:
    mode: level
    weight: 3
    check:
      all:
        - { typed: kubectl logs deploy/keeper -c reader, shows: the lamp is lit, says: reads-nothing }
        - object: { resource: deployments.apps, name: keeper }
          where: { "spec.template.spec.initContainers[name=reader].restartPolicy": Always }
          says: no-sidecar
