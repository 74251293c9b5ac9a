id: ckad/cronjob
level: exam
minutes: 8
exam: { domain: build, points: 7, lesson: workloads/jobs-and-cronjobs }
world: { nodes: 1, seed: 2 }
scene:
  apply: [scene/harbour.yaml]
tasks:
  measures:
    mode: eventually
    within: 3600
    weight: 2
    check:
      all:
        - { object: { resource: cronjobs.batch, namespace: harbour, name: tide } }
        - { command: kubectl get jobs -n harbour -o name | grep -c tide-2, contains: "2", message: other-times }
        - { command: "kubectl get jobs -n harbour -o jsonpath='{.items[*].metadata.creationTimestamp}'", contains: ":10:0", message: other-times }
        - { command: "kubectl get jobs -n harbour -o jsonpath='{.items[*].metadata.creationTimestamp}'", contains: ":40:0", message: other-times }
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
        - { command: kubectl logs -n harbour job/tide-now, contains: high water }
