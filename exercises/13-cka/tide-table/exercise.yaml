id: cka/tide-table
level: exam
exam: { domain: workloads, points: 5, lesson: configuration/configmaps-and-secrets }
minutes: 6
world: { nodes: 1 }
scene:
  apply: [scene/board.yaml]
tasks:
  table:
    weight: 2
    check:
      command: kubectl exec -n bay deploy/board -- cat /etc/tides/tides.txt
      contains: high water 14:20
      message: no-table
  key:
    weight: 2
    check:
      all:
        - { object: { resource: secrets, namespace: bay, name: radio }, where: { data.key: a2VlbA== }, message: no-key }
        - { command: kubectl exec -n bay deploy/board -- printenv RADIO_KEY, contains: keel, message: silent }
  room:
    check:
      command: kubectl get pods -n bay -l app=board -o jsonpath='{.items[0].status.qosClass}'
      contains: Guaranteed
      message: not-guaranteed
