id: ckad/quota
level: exam
minutes: 6
exam: { domain: environment, points: 6, lesson: scheduling/quotas }
world: { nodes: 1, seed: 12 }
scene:
  apply: [scene/bees.yaml]
  verify:
    - { object: { resource: deployments.apps, namespace: meadow, name: hive }, where: { status.readyReplicas: absent } }
tasks:
  hive:
    mode: level
    weight: 3
    check:
      all:
        - { object: { resource: resourcequotas, namespace: meadow, name: flowers }, where: { 'spec.hard["limits.memory"]': 1Gi, 'spec.hard["requests.cpu"]': 800m }, message: more-flowers }
        - object: { resource: deployments.apps, namespace: meadow, name: hive }
          where:
            "spec.template.spec.containers[0].resources.requests.cpu": 150m
            "spec.template.spec.containers[0].resources.requests.memory": 100Mi
            "spec.template.spec.containers[0].resources.limits.memory": 200Mi
        - { object: { resource: deployments.apps, namespace: meadow, name: hive }, where: { status.readyReplicas: 4, status.updatedReplicas: 4, status.replicas: 4 }, message: not-all-fly }
  guests:
    mode: level
    weight: 3
    check:
      all:
        - admits:
            apiVersion: v1
            kind: Pod
            metadata: { name: bumblebee, namespace: meadow }
            spec: { containers: [{ name: main, image: nginx }] }
          message: guest-refused
        - command: >-
            kubectl run bumblebee -n meadow --image=nginx --dry-run=server -o jsonpath='{.spec.containers[0].resources.requests.memory} {.spec.containers[0].resources.limits.memory}'
          contains: 50Mi 100Mi
          message: other-portion
