id: cks/lost-umbrella
level: exam
minutes: 5
exam: { domain: hardening, points: 7, lesson: security/service-accounts }
world: { nodes: 1, seed: 4 }
scene:
  apply: [scene/station.yaml]
protect: true
tasks:
  kiosk:
    mode: eventually
    within: 15
    weight: 2
    check:
      all:
        - { command: kubectl exec deploy/kiosk -n station -- ls /var/run/secrets/kubernetes.io/serviceaccount, contains: token, not: true, message: has-token }
        - object: { resource: deployments.apps, namespace: station, name: kiosk }
          where: { status.replicas: 1, status.updatedReplicas: 1, status.readyReplicas: 1 }
          message: not-ready
  later:
    mode: eventually
    within: 10
    weight: 1
    when: kubectl run grader-new -n station --image=busybox:1.36 --command -- sleep 1d
    check: { command: kubectl exec grader-new -n station -- ls /var/run/secrets/kubernetes.io/serviceaccount, contains: No such file, message: newcomer-too }
  board:
    mode: eventually
    within: 15
    when: kubectl rollout restart deployment board -n station
    keep:
      - { object: { resource: deployments.apps, namespace: station, name: board }, paths: [spec.template.spec.serviceAccountName], replaceable: true }
      - { object: { resource: serviceaccounts, namespace: station, name: board } }
    check:
      all:
        - any:
            - { object: { resource: serviceaccounts, namespace: station, name: default }, where: { automountServiceAccountToken: false } }
            - { command: kubectl exec deploy/kiosk -n station -- ls /var/run/secrets/kubernetes.io/serviceaccount, contains: No such file }
          message: nothing-attempted
        - { command: kubectl exec deploy/board -n station -- ls /var/run/secrets/kubernetes.io/serviceaccount, contains: token, message: board-needs-it }
