id: ckad/quota
level: exam
minutes: 6
exam: { domain: environment, points: 6, lesson: scheduling/quotas }
world: { nodes: 1, seed: 12 }
scene:
  apply: [scene/bees.yaml]
  verify:
    - { object: { resource: deployments.apps, namespace: meadow, name: hive }, where: { status.readyReplicas: absent } }
protect: true
tasks:
  hive:
    keep:
      - { object: { resource: resourcequotas, namespace: meadow, name: flowers }, paths: [spec.hard], message: more-flowers }
    mode: level
    weight: 3
    check:
      all:
        - object: { resource: deployments.apps, namespace: meadow, name: hive }
          where:
            "spec.template.spec.containers[0].resources.requests.cpu": 150m
            "spec.template.spec.containers[0].resources.requests.memory": 100Mi
            "spec.template.spec.containers[0].resources.limits.memory": 200Mi
        - { object: { resource: deployments.apps, namespace: meadow, name: hive }, where: { status.readyReplicas: 4, status.updatedReplicas: 4, status.replicas: 4 }, message: not-all-fly }
  guests:
    keep:
      - { object: { resource: resourcequotas, namespace: meadow, name: flowers }, paths: [spec.hard], message: more-flowers }
    # Without the quota, which the learner's test Pods may have used up.
    mode: eventually
    when: kubectl delete resourcequota flowers -n meadow
    within: 2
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
            kubectl run bumblebee -n meadow --image=nginx --dry-run=server -o jsonpath='requests.cpu={.spec.containers[0].resources.requests.cpu}
            requests.memory={.spec.containers[0].resources.requests.memory} limits.memory={.spec.containers[0].resources.limits.memory}'
          contains: requests.cpu=50m requests.memory=50Mi limits.memory=100Mi
          message: other-portion
