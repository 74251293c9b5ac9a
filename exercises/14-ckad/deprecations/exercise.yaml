id: ckad/deprecations
level: exam
minutes: 6
exam: { domain: observability, points: 5, lesson: api/apply }
world: { nodes: 1, seed: 7, addOns: [ingress-controller] }
scene:
  files: [scene/museum.yaml]
  apply: [scene/dinosaurs.yaml]
protect: true
tasks:
  file:
    # The objects are recreated, so that the file is graded and not what was done in the cluster.
    mode: eventually
    when: kubectl delete ingresses,cronjobs,horizontalpodautoscalers --all; kubectl apply -f scene/museum.yaml
    within: 5
    weight: 2
    check:
      all:
        - { command: kubectl apply --dry-run=server -f scene/museum.yaml > /dev/null && echo accepted, contains: accepted, message: not-taken }
        - command: echo $(kubectl apply --dry-run=server -f scene/museum.yaml -o name | sort)
          contains: cronjob.batch/dusting horizontalpodautoscaler.autoscaling/dinosaurs ingress.networking.k8s.io/museum
          message: object-removed
        - { object: { resource: ingresses.networking.k8s.io, name: museum } }
        - command: >-
            kubectl get ingress museum -o json | jq -c '[.spec.rules[]? | .host as $host | .http.paths[]? |
            ($host + .path | rtrimstr("/")), .backend.service.name]'
          contains: '["museum.example/dinosaurs","dinosaurs"]'
          message: other-rules
        - { request: "http://museum.example/dinosaurs/tyrannosaurus", contains: the dinosaurs }
        - { container: { resource: cronjobs.batch, name: dusting }, image: "busybox:1.36", executes: echo dusted }
        - { object: { resource: cronjobs.batch, name: dusting } }
        - { command: "kubectl get cronjob dusting -o jsonpath='schedule={.spec.schedule};'", contains: "schedule=0 6 * * *;", message: other-schedule }
        - { object: { resource: horizontalpodautoscalers.autoscaling, name: dinosaurs } }
        - object: { resource: horizontalpodautoscalers.autoscaling, name: dinosaurs }
          where:
            "spec.metrics[0].resource.name": cpu
            "spec.metrics[0].resource.target.averageUtilization": 70
            spec.scaleTargetRef.kind: Deployment
            spec.scaleTargetRef.name: dinosaurs
            spec.minReplicas: 1
            spec.maxReplicas: 4
          message: other-target
  way:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: ingresses.networking.k8s.io, name: museum } }
        - command: >-
            kubectl get ingress museum -o json | jq -c '[.spec.rules[]? | .host as $host | .http.paths[]? |
            ($host + .path | rtrimstr("/")), .backend.service.name]'
          contains: '["museum.example/dinosaurs","dinosaurs"]'
          message: other-rules
        - { request: "http://museum.example/dinosaurs/tyrannosaurus", contains: the dinosaurs }
  rest:
    mode: level
    weight: 1
    check:
      all:
        - { object: { resource: cronjobs.batch, name: dusting } }
        - { command: "kubectl get cronjob dusting -o jsonpath='schedule={.spec.schedule};'", contains: "schedule=0 6 * * *;", message: other-schedule }
        - { object: { resource: horizontalpodautoscalers.autoscaling, name: dinosaurs } }
        - object: { resource: horizontalpodautoscalers.autoscaling, name: dinosaurs }
          where:
            "spec.metrics[0].resource.name": cpu
            "spec.metrics[0].resource.target.averageUtilization": 70
            spec.scaleTargetRef.kind: Deployment
            spec.scaleTargetRef.name: dinosaurs
            spec.minReplicas: 1
            spec.maxReplicas: 4
          message: other-target
