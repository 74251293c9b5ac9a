id: pods/resources
level: fix
minutes: 20
world: { nodes: 1, seed: 7 }
scene:
  apply: [shop/db.yaml, shop/web-service.yaml, shop/web.yaml, scene/apps.yaml]
  command: >-
    kubectl patch deployment db -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}';
    kubectl set resources deployment db --requests=cpu=4,memory=768Mi;
    sleep 40
  verify:
    - object: { resource: pods, labels: { app: thumbnailer } }
      where: { "status.containerStatuses[0].lastState.terminated.reason": OOMKilled }
    - { object: { resource: pods, labels: { app: db } }, where: { status.phase: Pending } }
protect: true
tasks:
  memory-limit:
    mode: eventually
    within: 60
    weight: 2
    keep:
      - { object: { resource: deployments.apps, name: thumbnailer }, paths: ["spec.template.spec.containers[0].command"], replaceable: true, message: command-changed }
    check:
      all:
        - object: { resource: deployments.apps, name: thumbnailer }
          where: { "spec.template.spec.containers[*].resources.limits.memory": present, "spec.template.spec.containers[*].image": "*stress*" }
          message: no-limit
        - absent: { resource: deployments.apps, name: thumbnailer }
          where: { "spec.template.spec.containers[*].resources.limits.memory": "0" }
          message: no-limit
        - absent: { resource: deployments.apps, name: thumbnailer }
          where: { "spec.template.spec.containers[*].resources.limits.memory": "<=1Ki" }
          message: wrong-unit
        - object: { resource: pods, labels: { app: thumbnailer } }
          where:
            metadata.deletionTimestamp: absent
            "status.conditions[type=Ready].status": "True"
            "status.containerStatuses[0].restartCount": 0
          message: still-killed
        - { object: { resource: deployments.apps, name: thumbnailer }, where: { status.unavailableReplicas: absent }, message: still-killed }
  guaranteed:
    mode: eventually
    within: 30
    weight: 2
    check:
      all:
        # This only chooses the message. It passes whenever the next check does.
        - any:
            - { object: { resource: deployments.apps, name: db }, where: { status.readyReplicas: ">=1", status.unavailableReplicas: absent } }
            - { absent: { resource: deployments.apps, name: db }, where: { "spec.template.spec.containers[*].resources.limits.memory": "<=1Ki" } }
          message: wrong-unit
        - { object: { resource: deployments.apps, name: db }, where: { status.readyReplicas: ">=1", status.unavailableReplicas: absent }, message: not-scheduled }
        - object: { resource: pods, labels: { app: db } }
          where: { metadata.deletionTimestamp: absent, status.phase: Running, status.qosClass: Guaranteed }
          message: no-guarantee
        - any:
            - { object: { resource: deployments.apps, name: db }, where: { "spec.template.spec.containers[*].resources.limits.cpu": "<=500m", "spec.template.spec.containers[*].image": "*mysql*" } }
            - { object: { resource: deployments.apps, name: db }, where: { spec.template.spec.resources.limits.cpu: "<=500m" } }
          message: too-much-cpu
        - { object: { resource: deployments.apps, name: web }, where: { spec.replicas: ">=1" } }
        - { running: { resource: deployments.apps, name: db }, message: database-killed }
        - { routes: { name: web }, to: { labels: { app: web } } }
  evicted-first:
    mode: answer
    check: { choice: web, options: [thumbnailer, db, web] }
