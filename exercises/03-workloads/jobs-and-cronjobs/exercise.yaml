id: workloads/jobs-and-cronjobs
level: do
minutes: 20
world: { nodes: 2, seed: 17 }
scene:
  apply: [scene/invoices.yaml, scene/db-import.yaml]
  verify:
    - { count: { resource: pods, labels: { app: db-import } }, where: { status.phase: Failed }, min: 1 }
    - { object: { resource: jobs.batch, name: db-import }, where: { status.succeeded: absent } }
protect: true
tasks:
  pod-count:
    mode: answer
    check: { oneOf: ["3", three, 三, 三个, 三个 Pod], message: count-again }
  fix-job:
    # A finished Job may be cleaned up.
    mode: edge
    weight: 2
    keep:
      - { object: { resource: jobs.batch, name: db-import }, paths: ["spec.template.spec.containers[0].command"], replaceable: true }
    check:
      all:
        - any:
            - { object: { resource: jobs.batch, name: db-import }, where: { "spec.template.spec.containers[*].env[name=BATCH_SIZE].value": "200" } }
            # The value may come from a ConfigMap or a Secret.
            - command: >-
                kubectl get job db-import -o json | jq '{apiVersion: "v1", kind: "Pod", metadata: {name: "batch-size"}, spec: .spec.template.spec}
                | .spec.containers[].command = ["sh", "-c", "echo size=$BATCH_SIZE."]' | kubectl create -f -; sleep 15; kubectl logs batch-size
              contains: size=200.
          message: wrong-batch-size
        - { object: { resource: jobs.batch, name: db-import }, where: { status.succeeded: ">=1" }, message: not-complete }
  run-once:
    # A finished Job may be cleaned up.
    mode: edge
    weight: 2
    check:
      all:
        - { absent: { resource: deployments.apps, name: invoices }, where: { spec.replicas: ">=1" }, message: still-billing }
        - { object: { resource: jobs.batch, name: invoices }, where: { status.succeeded: 1, "status.conditions[type=Complete].status": "True" }, message: not-once }
        - { container: { resource: jobs.batch, name: invoices }, image: busybox, executes: ["echo 120 invoices sent", "echo '120 invoices sent'"] }
        - { absent: { resource: jobs.batch, name: invoices }, where: { spec.backoffLimit: 0, spec.podFailurePolicy: absent }, message: no-retry }
  cronjob:
    mode: level
    weight: 2
    check:
      all:
        - object: { resource: cronjobs.batch, name: backup }
          where: { spec.schedule: "*/10 * * * *" }
          message: wrong-schedule
        - { absent: { resource: cronjobs.batch, name: backup }, where: { spec.suspend: true }, message: suspended }
        - object: { resource: cronjobs.batch, name: backup }
          where: { spec.concurrencyPolicy: Forbid }
          message: concurrent-runs
        - { container: { resource: cronjobs.batch, name: backup }, image: busybox, executes: echo saved }
  first-run:
    mode: edge
    needs: [cronjob]
    check:
      object: { resource: cronjobs.batch, name: backup }
      where: { status.lastSuccessfulTime: present }
      message: no-success
