id: ckad/deprecations
level: exam
minutes: 6
exam: { domain: observability, points: 5, lesson: api/apply }
world: { nodes: 1, seed: 7, addOns: [ingress-controller] }
scene:
  apply: [scene/dinosaurs.yaml]
tasks:
  file:
    mode: level
    weight: 2
    check: { command: kubectl apply --dry-run=server -f scene/museum.yaml > /dev/null && echo taken, contains: taken, message: not-taken }
  way:
    mode: level
    weight: 2
    check: { request: "http://museum.example/dinosaurs/tyrannosaurus", contains: the dinosaurs }
  rest:
    mode: level
    weight: 1
    check:
      all:
        - { object: { resource: cronjobs.batch, name: dusting }, where: { spec.schedule: 0 6 * * * } }
        - object: { resource: horizontalpodautoscalers.autoscaling, name: dinosaurs }
          where: { "spec.metrics[0].resource.target.averageUtilization": 70, spec.maxReplicas: 4 }
          message: other-target
