id: cka/tide-table
level: exam
exam: { domain: workloads, points: 5 }
minutes: 6
world: { nodes: 1 }
scene:
  apply: [scene/board.yaml]
tasks:
  table:
    weight: 2
    check:
      typed: kubectl exec -n bay deploy/board -- cat /etc/tides/tides.txt
      shows: high water 14:20
      says: no-table
  key:
    weight: 2
    check:
      all:
        - { object: { resource: secrets, namespace: bay, name: radio }, where: { data.key: a2VlbA== }, says: no-key }
        - { typed: kubectl exec -n bay deploy/board -- printenv RADIO_KEY, shows: keel, says: silent }
  room:
    check:
      typed: kubectl get pods -n bay -l app=board -o jsonpath='{.items[0].status.qosClass}'
      shows: Guaranteed
      says: not-guaranteed
