id: troubleshooting/broken-workloads
level: fix
minutes: 25
world: { nodes: 2, seed: 56 }
scene:
  apply: [scene/orchestra.yaml]
  verify:
    - { object: { resource: deployments.apps, name: conductor }, where: { status.readyReplicas: 1 } }
    - { absent: { resource: pods, labels: { app: flute } } }
    - { object: { resource: pods, labels: { app: horn } }, where: { status.phase: Pending } }
protect: true
tasks:
  flute:
    mode: level
    check:
      all:
        - { object: { resource: deployments.apps, name: flute }, where: { spec.template.spec.serviceAccountName: flutist }, message: wrong-service-account }
        - { object: { resource: deployments.apps, name: flute }, where: { status.readyReplicas: 1, status.updatedReplicas: 1, status.replicas: 1 }, message: silent }
  horn:
    mode: level
    check: { object: { resource: deployments.apps, name: horn }, where: { status.readyReplicas: 1, status.updatedReplicas: 1, status.replicas: 1 }, message: silent }
  harp:
    mode: level
    check:
      all:
        - { object: { resource: deployments.apps, name: harp }, where: { status.readyReplicas: 1, status.updatedReplicas: 1, status.replicas: 1 }, message: silent }
        - any:
            - { object: { resource: deployments.apps, name: harp }, where: { "spec.template.spec.containers[0].env[name=KEY].valueFrom.configMapKeyRef.name": score } }
            - { object: { resource: deployments.apps, name: harp }, where: { "spec.template.spec.containers[0].envFrom[0].configMapRef.name": score, "spec.template.spec.containers[0].env[name=KEY]": absent } }
          message: no-key
        - { command: kubectl exec deploy/harp -- printenv KEY | grep -x "D major", contains: D major, message: no-key }
  drum:
    keep:
      - { object: { resource: deployments.apps, name: drum }, paths: ["spec.template.spec.initContainers[name=look-up]"], replaceable: true, message: blind }
    mode: level
    check:
      all:
        - { object: { resource: deployments.apps, name: drum }, where: { status.readyReplicas: 1, status.updatedReplicas: 1, status.replicas: 1 }, message: silent }
        - { routes: { name: conductor }, to: { labels: { app: conductor } }, port: 80 }
  viola:
    keep:
      - { object: { resource: deployments.apps, name: viola }, paths: ["spec.template.spec.containers[name=tuner].command", "spec.template.spec.containers[name=player].name", "spec.template.spec.containers[name=player].command"], replaceable: true, message: untuned }
    mode: level
    check:
      all:
        - { object: { resource: deployments.apps, name: viola }, where: { status.readyReplicas: 1, status.updatedReplicas: 1, status.replicas: 1 }, message: silent }
  cello:
    mode: level
    check:
      all:
        - any:
            - { object: { resource: deployments.apps, name: cello }, where: { "spec.template.spec.containers[0].readinessProbe.httpGet": present } }
            - { object: { resource: deployments.apps, name: cello }, where: { "spec.template.spec.containers[0].readinessProbe.tcpSocket": present } }
          message: no-readiness-probe
        - { object: { resource: deployments.apps, name: cello }, where: { status.readyReplicas: 1, status.updatedReplicas: 1, status.replicas: 1 }, message: silent }
  same-players:
    mode: level
    needs: [flute, horn, harp, drum, viola, cello]
    check:
      all:
        - { object: { resource: deployments.apps, name: flute }, where: { metadata.creationTimestamp: "2026-01-05T09:00:*" }, message: another-one }
        - { object: { resource: deployments.apps, name: horn }, where: { metadata.creationTimestamp: "2026-01-05T09:00:*" }, message: another-one }
        - { object: { resource: deployments.apps, name: harp }, where: { metadata.creationTimestamp: "2026-01-05T09:00:*" }, message: another-one }
        - { object: { resource: deployments.apps, name: drum }, where: { metadata.creationTimestamp: "2026-01-05T09:00:*" }, message: another-one }
        - { object: { resource: deployments.apps, name: viola }, where: { metadata.creationTimestamp: "2026-01-05T09:00:*" }, message: another-one }
        - { object: { resource: deployments.apps, name: cello }, where: { metadata.creationTimestamp: "2026-01-05T09:00:*" }, message: another-one }
