id: cka/ferry
level: exam
exam: { domain: workloads, points: 5, lesson: workloads/rollouts }
minutes: 6
world: { nodes: 1 }
scene:
  apply: [scene/ferry.yaml]
  command: >-
    kubectl set env deployment/ferry -n bay CREW=4; kubectl rollout status deployment/ferry -n bay;
    kubectl set image deployment/ferry -n bay boat=nginx:1.27.99; sleep 20
  verify:
    - { object: { resource: deployments.apps, namespace: bay, name: ferry }, where: { status.unavailableReplicas: ">=1" } }
protect: true
tasks:
  back:
    keep:
      - { object: { resource: deployments.apps, namespace: bay, name: ferry }, paths: [spec.replicas] }
    weight: 2
    check:
      all:
        - object: { resource: deployments.apps, namespace: bay, name: ferry }
          where: { "spec.template.spec.containers[0].image": "*nginx:1.27", status.replicas: 3, status.updatedReplicas: 3, status.readyReplicas: 3 }
          message: still-adrift
        - object: { resource: deployments.apps, namespace: bay, name: ferry }
          where: { "spec.template.spec.containers[0].env[name=CREW].value": "4" }
          message: too-far-back
  always-three:
    keep:
      - { object: { resource: deployments.apps, namespace: bay, name: ferry }, paths: [spec.replicas] }
    weight: 2
    check:
      all:
        - { absent: { resource: deployments.apps, namespace: bay, name: ferry }, where: { spec.paused: true }, message: paused }
        # Of 3 replicas, up to 33% rounds down to 0 unavailable Pods. Without a surge, the controller raises that to 1.
        - command: >-
            kubectl get deployment ferry -n bay
            -o jsonpath='{.spec.strategy.rollingUpdate.maxUnavailable} {.spec.strategy.rollingUpdate.maxSurge}'
            | grep -Eq '^(0|([12]?[0-9]|3[0-3])%) [1-9]' && echo available
          contains: available
          message: too-few-boats
  history:
    check:
      all:
        - { command: cat revisions.txt, contains: deployment.apps/ferry, message: no-history }
        - { command: cat revisions.txt, contains: REVISION, message: no-history }
        - { command: "grep -Eq '^[0-9]+ ' revisions.txt && echo listed", contains: listed, message: no-history }
