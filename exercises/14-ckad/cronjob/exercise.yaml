id: ckad/cronjob
level: exam
minutes: 8
exam: { domain: build, points: 7, lesson: workloads/jobs-and-cronjobs }
world: { nodes: 1, seed: 2 }
scene:
  apply: [scene/harbour.yaml]
tasks:
  measures:
    mode: level
    weight: 2
    check:
      all:
        - object: { resource: cronjobs.batch, namespace: harbour, name: tide }
          where: { "spec.jobTemplate.spec.template.spec.containers[0].image": "*busybox:1.36" }
        - { absent: { resource: cronjobs.batch, namespace: harbour, name: tide }, where: { spec.suspend: true }, message: other-times }
        - command: >-
            kubectl get cronjob tide -n harbour -o jsonpath='{.spec.schedule}' |
            grep -qE '^ *(10,40|40,10|10(-[45][0-9])?/30) +(\*|\*/1|0-23)( +(\*|\*/1|\?|1-31|1-12|0-6)){3} *$' && echo matches
          contains: matches
          message: other-times
  patience:
    mode: level
    weight: 2
    check:
      all:
        - object: { resource: cronjobs.batch, namespace: harbour, name: tide }
          where: { spec.jobTemplate.spec.activeDeadlineSeconds: 20 }
          message: no-deadline
        - object: { resource: cronjobs.batch, namespace: harbour, name: tide }
          where: { spec.jobTemplate.spec.backoffLimit: 0, spec.jobTemplate.spec.template.spec.restartPolicy: Never }
          message: tried-again
  now:
    mode: level
    check:
      all:
        - { object: { resource: jobs.batch, namespace: harbour, name: tide-now }, where: { status.succeeded: 1 } }
        - { command: kubectl logs -n harbour job/tide-now, contains: high water, message: wrong-output }
        - object: { resource: jobs.batch, namespace: harbour, name: tide-now }
          where: { 'metadata.annotations["cronjob.kubernetes.io/instantiate"]': manual }
          message: not-from-cronjob
