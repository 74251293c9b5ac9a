id: pods/several-containers
level: do
minutes: 20
world: { nodes: 2, seed: 5 }
scene:
  apply: [shop/db.yaml, shop/web-service.yaml, scene/apps.yaml, scene/sales-report.yaml]
  verify:
    - { object: { resource: jobs.batch, name: sales-report }, where: { status.active: 1 } }
    - object: { resource: pods, labels: { app: web } }
      where: { "status.containerStatuses[0].restartCount": ">=1" }
protect: true
tasks:
  init-container:
    mode: eventually
    when: >-
      kubectl scale deployment catalog --replicas=0; sleep 5; kubectl rollout restart deployment web;
      sleep 75; kubectl scale deployment catalog --replicas=1
    within: 200
    weight: 2
    keep:
      - { object: { resource: deployments.apps, name: web }, paths: ["spec.template.spec.containers[0].command"], replaceable: true, message: command-changed }
      - { object: { resource: deployments.apps, name: catalog }, paths: [spec.replicas, spec.strategy, spec.template.spec], replaceable: true, message: dependency-changed }
      - { object: { resource: services, name: catalog }, paths: [spec.selector, spec.ports], replaceable: true }
    check:
      all:
        - object: { resource: pods, labels: { app: web } }
          where:
            metadata.deletionTimestamp: absent
            "status.conditions[type=Ready].status": "True"
            "status.containerStatuses[0].restartCount": 0
          message: restarted
        - { object: { resource: deployments.apps, name: web }, where: { status.unavailableReplicas: absent }, message: restarted }
        - { object: { resource: deployments.apps, name: web }, where: { spec.template.spec.initContainers: present }, message: no-request }
        - any:
            - command: >-
                kubectl get deployment web -o json | jq '.spec.template.spec.initContainers[]? | [.command, .args, .env, .startupProbe]
                | tostring | test("catalog") and test("curl|wget|httpGet|tcpSocket")'
              contains: "true"
            # A fixed delay that outlasts the outage also holds the Pod back while the catalog is up.
            - command: kubectl delete pods -l app=web --now; sleep 2; kubectl rollout status deployment web --timeout=25s
              contains: successfully rolled out
          message: no-request
        - { routes: { name: web }, to: { labels: { app: web } } }
  shared-volume:
    mode: eventually
    within: 30
    weight: 2
    check: { command: "kubectl logs job/sales-report -c log-forwarder", contains: "page 1\npage 2\npage 3\npage 4", message: file-not-shared }
  sidecar:
    mode: eventually
    within: 30
    weight: 2
    needs: [shared-volume]
    check:
      all:
        - { object: { resource: jobs.batch, name: sales-report }, where: { "status.conditions[type=Complete].status": "True" }, message: job-incomplete }
        - object: { resource: jobs.batch, name: sales-report }
          where: { "spec.template.spec.initContainers[name=log-forwarder].restartPolicy": Always }
          message: no-sidecar
        - { container: { resource: jobs.batch, name: sales-report }, named: generator }
