id: pods/probes
level: fix
minutes: 15
world: { nodes: 2, seed: 9 }
scene:
  apply: [shop/db.yaml, shop/web-service.yaml, shop/web.yaml, scene/apps.yaml]
  verify:
    - { object: { resource: deployments.apps, name: web }, where: { status.readyReplicas: 2 } }
    - { object: { resource: deployments.apps, name: search }, where: { spec.replicas: 1 } }
protect: true
tasks:
  slow-start:
    mode: eventually
    when: kubectl delete replicasets -l app=search
    within: 300
    weight: 3
    keep:
      - { object: { resource: deployments.apps, name: search }, paths: ["spec.template.spec.containers[0].command"], replaceable: true, message: command-changed }
      - { object: { resource: deployments.apps, name: search }, paths: ["spec.template.spec.containers[0].livenessProbe"], replaceable: true, message: probe-gone }
      - { object: { resource: deployments.apps, name: search }, paths: ["spec.template.spec.containers[0].readinessProbe"], replaceable: true, message: probe-gone }
    check:
      all:
        - object: { resource: deployments.apps, name: search }
          where: { "spec.template.spec.containers[*].livenessProbe": present }
          message: probe-gone
        - object: { resource: pods, labels: { app: search } }
          where:
            metadata.deletionTimestamp: absent
            "status.containerStatuses[0].restartCount": 0
            "status.containerStatuses[0].started": true
            "status.conditions[type=Ready].status": "True"
          message: still-killed
        - { object: { resource: deployments.apps, name: search }, where: { status.unavailableReplicas: absent }, message: still-killed }
  readiness-probe:
    mode: level
    weight: 2
    check:
      all:
        - object: { resource: deployments.apps, name: web }
          where: { "spec.template.spec.containers[*].readinessProbe": present }
          message: no-readiness-probe
        - object: { resource: deployments.apps, name: web }
          where: { status.updatedReplicas: ">=1", status.readyReplicas: ">=1", status.unavailableReplicas: absent }
          message: probe-fails
        - command: kubectl get deployment web -o jsonpath='{.spec.template.spec.containers[*].readinessProbe}' | grep -Eq 'httpGet|tcpSocket|curl|wget|nc[ "]|/dev/tcp' && echo connects
          contains: connects
          message: no-connection
        # Without WordPress, the probe has to fail.
        - command: >-
            kubectl get deployment web -o json | jq '{apiVersion: "v1", kind: "Pod", metadata: {name: "no-wordpress"}, spec: .spec.template.spec}
            | .spec.terminationGracePeriodSeconds = 1 | del(.spec.initContainers)
            | .spec.containers |= map(select(.readinessProbe) | del(.startupProbe, .livenessProbe, .args) | .command = ["sleep", "1d"]
            | .readinessProbe += {initialDelaySeconds: 0, periodSeconds: 2, successThreshold: 1, failureThreshold: 1})' | kubectl create -f -;
            kubectl wait pod/no-wordpress --for=condition=Ready --timeout=25s
          contains: condition met
          not: true
          message: no-connection
        - { routes: { name: web }, to: { labels: { app: web } } }
  liveness-probe:
    mode: eventually
    # The outage begins after the start, because a startup probe holds the liveness probe back.
    when: kubectl delete replicasets -l app=web; sleep 5; kubectl rollout status deployment web --timeout=60s; kubectl scale deployment db --replicas=0
    within: 180
    weight: 2
    check:
      all:
        - command: kubectl get deployment web -o jsonpath='{.spec.template.spec.containers[*].livenessProbe}' | grep -Eq 'httpGet|tcpSocket|curl|wget|nc[ "]|/dev/tcp' && echo connects
          contains: connects
          message: no-liveness-probe
        - { object: { resource: pods, labels: { app: web } }, where: { status.phase: Running } }
        - { absent: { resource: pods, labels: { app: web } }, where: { "status.containerStatuses[*].restartCount": ">=1" }, message: needless-restart }
        # A patient probe would only restart the server later, so it is also tried at a faster pace.
        - command: >-
            kubectl get deployment web -o json | jq '{apiVersion: "v1", kind: "Pod", metadata: {name: "no-database"}, spec: .spec.template.spec}
            | del(.spec.initContainers) | .spec.containers |= map(select(.livenessProbe) | del(.startupProbe)
            | .livenessProbe += {initialDelaySeconds: 10, periodSeconds: 5})' | kubectl create -f -;
            sleep 25; kubectl describe pod no-database
          contains: Liveness probe failed
          not: true
          message: needless-restart
        # Without WordPress, the probe has to fail.
        - command: >-
            kubectl get deployment web -o json | jq '{apiVersion: "v1", kind: "Pod", metadata: {name: "no-wordpress"}, spec: .spec.template.spec}
            | .spec.terminationGracePeriodSeconds = 1 | del(.spec.initContainers)
            | .spec.containers |= map(select(.livenessProbe) | del(.startupProbe, .readinessProbe, .args) | .command = ["sleep", "1d"]
            | .livenessProbe += {initialDelaySeconds: 0, periodSeconds: 2, successThreshold: 1, failureThreshold: 1})' | kubectl create -f -;
            sleep 25; kubectl describe pod no-wordpress
          contains: failed liveness probe
          message: never-fails
  which-probe:
    mode: answer
    check: { choice: readiness, options: [liveness, readiness, startup], accept: [readinessProbe, readiness probe, 就绪, 就绪探针] }
