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
tasks:
  back:
    keep:
      - { object: { resource: deployments.apps, namespace: bay, name: ferry }, paths: [spec.replicas] }
    weight: 2
    check:
      all:
        - object: { resource: deployments.apps, namespace: bay, name: ferry }
          where: { "spec.template.spec.containers[0].image": nginx:1.27, status.updatedReplicas: 3, status.readyReplicas: 3 }
          message: still-adrift
        - object: { resource: deployments.apps, namespace: bay, name: ferry }
          where: { "spec.template.spec.containers[0].env[name=CREW].value": "4" }
          message: too-far-back
  always-three:
    mode: throughout
    weight: 2
    within: 30
    when: kubectl set env deployment/ferry -n bay CREW=5
    check:
      all:
        - { absent: { resource: deployments.apps, namespace: bay, name: ferry }, where: { spec.paused: true }, message: paused }
        - any:
            - object: { resource: deployments.apps, namespace: bay, name: ferry }
              where: { status.availableReplicas: ">=3" }
            # The strategy is right even if the rollback is missing.
            - object: { resource: deployments.apps, namespace: bay, name: ferry }
              where: { spec.replicas: 3, spec.strategy.rollingUpdate.maxUnavailable: 0 }
          message: too-few-boats
  history:
    check:
      all:
        - { command: cat revisions.txt, contains: REVISION, message: no-history }
        - { command: "grep -Eq '^[0-9]+ ' revisions.txt && echo listed", contains: listed, message: no-history }
