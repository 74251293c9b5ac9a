id: scheduling/inside-the-scheduler
level: explain
minutes: 25
world: { nodes: 3, seed: 22 }
scene:
  apply: [shop/db.yaml, shop/web-service.yaml, scene/workloads.yaml]
  command: >-
    kubectl patch deployment db -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}';
    kubectl patch deployment db -p '{"spec":{"template":{"spec":{"schedulerName":"fast-scheduler"}}}}';
    sleep 40
  verify:
    - { object: { resource: pods, labels: { app: db } }, where: { status.phase: Pending } }
    - { object: { resource: pods, labels: { app: indexer } }, where: { status.phase: Pending } }
    - { count: { resource: pods, labels: { app: web } }, where: { status.phase: Pending }, min: 1, max: 1 }
protect: true
tasks:
  scheduler-name:
    mode: eventually
    within: 20
    weight: 2
    check:
      all:
        - { object: { resource: deployments.apps, name: db }, where: { spec.template.spec.nodeName: absent }, message: by-hand }
        - { object: { resource: deployments.apps, name: db }, where: { status.readyReplicas: 1, status.replicas: 1 }, message: not-scheduled }
  memory-request:
    mode: eventually
    within: 20
    check:
      all:
        - { object: { resource: deployments.apps, name: indexer }, where: { spec.template.spec.nodeName: absent }, message: by-hand }
        - object: { resource: deployments.apps, name: indexer }
          where: { "spec.template.spec.containers[*].resources.requests.memory": 40Mi, status.readyReplicas: 1, status.replicas: 1 }
          message: wrong-request
  anti-affinity:
    mode: eventually
    within: 20
    weight: 2
    check:
      all:
        - { object: { resource: deployments.apps, name: web }, where: { status.readyReplicas: 4, status.replicas: 4 }, message: not-four }
        - object: { resource: deployments.apps, name: web }
          where:
            "spec.template.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[*].podAffinityTerm.topologyKey": kubernetes.io/hostname
            "spec.template.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[*].podAffinityTerm.labelSelector": app=web
          message: no-preference
        - object: { resource: deployments.apps, name: web }
          where: { "spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]": absent }
        - { object: { resource: deployments.apps, name: web }, where: { spec.template.spec.nodeName: absent }, message: by-hand }
        - { routes: { name: web }, to: { labels: { app: web } } }
  predict-node:
    mode: answer
    weight: 2
    check: { equals: { resource: pods, name: report }, path: spec.nodeName, message: elsewhere }
