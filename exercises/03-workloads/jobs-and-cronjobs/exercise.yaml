id: workloads/jobs-and-cronjobs
level: do
minutes: 20
world: { nodes: 2, seed: 17 }
scene:
  apply: [scene/bakery.yaml]
  verify:
    - { count: { resource: pods, labels: { order: cake } }, where: { status.phase: Failed }, min: 1 }
    - { object: { resource: jobs.batch, name: cake }, where: { status.succeeded: absent } }
protect: true
tasks:
  how-many:
    mode: answer
    check: { oneOf: ["3", three, 三, 三个, 三个 Pod], message: count-again }
  cake:
    mode: eventually
    within: 60
    weight: 2
    keep:
      - { object: { resource: jobs.batch, name: cake }, paths: ["spec.template.spec.containers[0].command"], replaceable: true }
    check:
      all:
        - object: { resource: jobs.batch, name: cake }
          where: { "spec.template.spec.containers[0].env[name=SUGAR].value": "200" }
          message: too-sweet
        - { object: { resource: jobs.batch, name: cake }, where: { status.succeeded: ">=1" }, message: not-baked }
  rolls:
    mode: eventually
    within: 120
    weight: 2
    check:
      all:
        - { object: { resource: jobs.batch, name: rolls }, where: { spec.parallelism: 2 }, message: oven-size }
        - { object: { resource: jobs.batch, name: rolls }, where: { spec.completionMode: Indexed }, message: no-numbers }
        - { object: { resource: jobs.batch, name: rolls }, where: { spec.completions: 6, status.succeeded: 6 }, message: trays }
        - { container: { resource: jobs.batch, name: rolls }, image: busybox }
  sweep:
    mode: level
    weight: 2
    check:
      all:
        # In `where`, the asterisks of a schedule would be wildcards.
        - command: >-
            kubectl get cronjob sweep -o jsonpath='{.spec.schedule}'
            | grep -Eq '^((\*|0|0-5[0-9])/10|00?,10,20,30,40,50)( +(\*|\?|\*/1)){4} *$' && echo matches
          contains: matches
          message: when
        - { absent: { resource: cronjobs.batch, name: sweep }, where: { spec.suspend: true }, message: suspended }
        - object: { resource: cronjobs.batch, name: sweep }
          where: { spec.concurrencyPolicy: Forbid }
          message: two-brooms
        - { container: { resource: cronjobs.batch, name: sweep }, image: busybox, executes: echo swept }
  swept:
    mode: edge
    needs: [sweep]
    check:
      object: { resource: cronjobs.batch, name: sweep }
      where: { status.lastSuccessfulTime: present }
      message: dusty
