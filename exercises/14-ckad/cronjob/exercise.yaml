id: ckad/cronjob
level: exam
minutes: 8
exam: { domain: build, points: 7, lesson: workloads/jobs-and-cronjobs }
world: { nodes: 1, seed: 2 }
scene:
  apply: [scene/harbour.yaml]
protect: true
tasks:
  measures:
    mode: eventually
    when: kubectl create job grader -n harbour --from=cronjob/tide
    within: 20
    weight: 2
    check:
      all:
        - { container: { resource: cronjobs.batch, namespace: harbour, name: tide }, image: "busybox:1.36" }
        - { absent: { resource: cronjobs.batch, namespace: harbour, name: tide }, where: { spec.suspend: true }, message: other-times }
        - command: >-
            kubectl get cronjob tide -n harbour -o jsonpath='{.spec.schedule}' |
            grep -qE '^ *(10,40|40,10|10(-[45][0-9])?/30) +(\*|\*/1|0-23)( +(\*|\*/1|\?|1-31|1-12|0-6)){3} *$' && echo matches
          contains: matches
          message: other-times
        - { command: kubectl logs -n harbour job/grader | grep -qw 'high water' && echo matches, contains: matches, message: wrong-output }
  patience:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: cronjobs.batch, namespace: harbour, name: tide } }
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
        - object: { resource: jobs.batch, namespace: harbour, name: tide-now }
          where: { 'metadata.annotations["cronjob.kubernetes.io/instantiate"]': manual, "metadata.ownerReferences[kind=CronJob].name": tide }
          message: not-from-cronjob
