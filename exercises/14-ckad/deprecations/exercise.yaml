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
    check:
      all:
        - { command: kubectl apply --dry-run=server -f scene/museum.yaml > /dev/null && echo accepted, contains: accepted, message: not-taken }
        - command: echo $(kubectl apply --dry-run=server -f scene/museum.yaml -o name | sort)
          contains: cronjob.batch/dusting horizontalpodautoscaler.autoscaling/dinosaurs ingress.networking.k8s.io/museum
          message: object-removed
  way:
    mode: level
    weight: 2
    check: { request: "http://museum.example/dinosaurs/tyrannosaurus", contains: the dinosaurs }
  rest:
    mode: level
    weight: 1
    check:
      all:
        - { object: { resource: cronjobs.batch, name: dusting } }
        - { command: "kubectl get cronjob dusting -o jsonpath='schedule={.spec.schedule};'", contains: "schedule=0 6 * * *;" }
        - object: { resource: horizontalpodautoscalers.autoscaling, name: dinosaurs }
          where:
            "spec.metrics[0].resource.name": cpu
            "spec.metrics[0].resource.target.averageUtilization": 70
            spec.scaleTargetRef.name: dinosaurs
            spec.minReplicas: 1
            spec.maxReplicas: 4
          message: other-target
