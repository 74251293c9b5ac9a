id: scheduling/priority-and-disruption
level: fix
minutes: 20
world: { nodes: 3, seed: 24 }
scene:
  apply: [scene/airport.yaml, scene/tower.yaml]
  verify:
    - { count: { resource: pods, labels: { app: tower } }, where: { status.phase: Pending }, min: 1 }
    - { count: { resource: pods, labels: { app: check-in } }, where: { spec.nodeName: node-2 }, min: 3 }
protect: true
tasks:
  tower:
    keep:
      - { object: { resource: deployments.apps, name: tower }, paths: ["spec.template.spec.containers[0].resources"], replaceable: true, message: requests-changed }
      - { object: { resource: deployments.apps, name: souvenirs }, paths: ["spec.template.spec.containers[0].resources"], replaceable: true, message: requests-changed }
      - { object: { resource: deployments.apps, name: check-in }, paths: ["spec.template.spec.containers[0].resources"], replaceable: true, message: requests-changed }
      - { object: { resource: deployments.apps, name: tower }, paths: [spec.replicas], replaceable: true }
      - { object: { resource: deployments.apps, name: check-in }, paths: [spec.replicas], replaceable: true }
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: deployments.apps, name: tower }, where: { status.readyReplicas: 1 }, message: no-tower }
        - { object: { resource: deployments.apps, name: souvenirs }, where: { spec.replicas: 10 }, message: by-hand }
        - object: { resource: pods, labels: { app: tower } }
          where: { status.phase: Running, spec.priority: ">=1" }
          message: no-priority
        - { object: { resource: deployments.apps, name: check-in }, where: { status.readyReplicas: 3 }, message: check-in-closed }
  counters:
    mode: throughout
    when: kubectl drain -l kubernetes.io/os=linux --ignore-daemonsets --force
    within: 30
    weight: 2
    check:
      count: { resource: pods, labels: { app: check-in } }
      where: { "status.conditions[type=Ready].status": "True", metadata.deletionTimestamp: absent }
      min: 2
      message: queues
  repair:
    mode: level
    weight: 2
    needs: [counters]
    check:
      all:
        - { object: { resource: nodes, name: node-2 }, where: { spec.unschedulable: true }, message: door-open }
        - { evicted: { resource: pods }, where: { spec.nodeName: node-2 } }
        - { absent: { resource: pods, labels: { app: check-in } }, where: { spec.nodeName: node-2 }, message: drain-blocked }
        - { absent: { resource: pods, labels: { app: souvenirs } }, where: { spec.nodeName: node-2 }, message: drain-blocked }
        - { absent: { resource: pods, labels: { app: tower } }, where: { spec.nodeName: node-2 }, message: drain-blocked }
        - { count: { resource: nodes, labels: { kubernetes.io/os: linux } }, where: { spec.unschedulable: true }, max: 1, message: other-nodes }
        - { object: { resource: deployments.apps, name: check-in }, where: { status.readyReplicas: 3 }, message: check-in-closed }
