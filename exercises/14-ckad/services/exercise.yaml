id: ckad/services
level: exam
minutes: 6
exam: { domain: networking, points: 6 }
world: { nodes: 1, seed: 15 }
scene:
  apply: [scene/market.yaml]
tasks:
  fish:
    mode: level
    weight: 3
    check:
      all:
        - { typed: "kubectl exec customer -- curl -s -m 2 http://fish.market", shows: fresh fish, says: no-fish }
        - { typed: "kubectl get endpointslices -n market -l kubernetes.io/service-name=fish -o jsonpath='{.items[*].endpoints[*].conditions.ready}'", shows: true true, says: one-stall }
  flowers:
    mode: level
    weight: 2
    check:
      all:
        - { typed: "curl -s -m 2 http://172.18.0.3:30200", shows: red tulips, says: not-outside }
        - { typed: "kubectl exec customer -- curl -s -m 2 http://flowers.market:8080", shows: red tulips, says: not-inside }
  where:
    mode: level
    check:
      typed: >-
        [ "$(cat fish.txt)" = "$(kubectl get service fish -n market -o jsonpath='{.spec.clusterIP}')" ] && echo right
      shows: right
      says: other-address
