id: scheduling/priority-and-disruption
level: fix
minutes: 20
world: { nodes: 3, seed: 24 }
scene:
  apply: [shop/db.yaml, shop/web-service.yaml, scene/workloads.yaml, scene/payments.yaml]
  command: >-
    kubectl patch deployment db -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"node-1"}}}}}';
    sleep 40
  verify:
    - { count: { resource: pods, labels: { app: payments } }, where: { status.phase: Pending }, min: 1 }
    - { count: { resource: pods, labels: { app: web } }, where: { spec.nodeName: node-2 }, min: 3 }
protect: true
tasks:
  preempt:
    keep:
      - { object: { resource: deployments.apps, name: payments }, paths: ["spec.template.spec.containers[0].resources.requests"], replaceable: true, message: requests-changed }
      - { object: { resource: deployments.apps, name: recommendations }, paths: ["spec.template.spec.containers[0].resources.requests"], replaceable: true, message: requests-changed }
      - { object: { resource: deployments.apps, name: web }, paths: ["spec.template.spec.containers[0].resources.requests"], replaceable: true, message: requests-changed }
      - { object: { resource: deployments.apps, name: payments }, paths: [spec.replicas], replaceable: true }
      - { object: { resource: deployments.apps, name: web }, paths: [spec.replicas], replaceable: true }
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: deployments.apps, name: payments }, where: { status.readyReplicas: 1 }, message: not-running }
        - { object: { resource: deployments.apps, name: recommendations }, where: { spec.replicas: 10 }, message: by-hand }
        - command: >-
            kubectl get pods -o json | jq '[.items[] | {app: .metadata.labels.app, priority: (.spec.priority // 0)}]
            | (map(select(.app == "payments").priority) | max) > (map(select(.app == "recommendations").priority) | min)'
          contains: "true"
          message: no-priority
        - { object: { resource: deployments.apps, name: web }, where: { status.readyReplicas: 3 }, message: too-few-ready }
  budget:
    mode: throughout
    when: kubectl drain -l kubernetes.io/os=linux --pod-selector app=web --force
    within: 30
    weight: 2
    check:
      count: { resource: pods, labels: { app: web } }
      where: { "status.conditions[type=Ready].status": "True", metadata.deletionTimestamp: absent }
      min: 2
      message: budget-missing
  drain:
    mode: level
    weight: 2
    needs: [budget]
    check:
      all:
        - { object: { resource: nodes, name: node-2 }, where: { spec.unschedulable: true }, message: schedulable }
        - { evicted: { resource: pods }, where: { spec.nodeName: node-2 } }
        - { evicted: { resource: pods, labels: { app: web } }, where: { spec.nodeName: node-2 }, needsBudget: true }
        - { absent: { resource: pods, labels: { app: web } }, where: { spec.nodeName: node-2 }, message: drain-blocked }
        - { absent: { resource: pods, labels: { app: recommendations } }, where: { spec.nodeName: node-2 }, message: drain-blocked }
        - { absent: { resource: pods, labels: { app: payments } }, where: { spec.nodeName: node-2 }, message: drain-blocked }
        - { count: { resource: nodes, labels: { kubernetes.io/os: linux } }, where: { spec.unschedulable: true }, max: 1, message: other-nodes }
        - { object: { resource: deployments.apps, name: web }, where: { status.readyReplicas: 3 }, message: too-few-ready }
        - { routes: { name: web }, to: { labels: { app: web } } }
