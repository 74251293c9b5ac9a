id: ckad/services
level: exam
minutes: 6
exam: { domain: networking, points: 6, lesson: networking/services }
world: { nodes: 1, seed: 15 }
scene:
  apply: [scene/market.yaml]
tasks:
  fish:
    keep:
      - { object: { resource: deployments.apps, namespace: market, name: fish }, paths: [spec.replicas, spec.template.metadata.labels, spec.template.spec], message: workload-changed }
      - { object: { resource: pods, namespace: market, labels: { stall: fish } }, paths: [metadata.labels], replaceable: true, message: workload-changed }
    mode: level
    weight: 3
    check:
      all:
        - { command: "kubectl exec customer -- curl -s -m 2 http://fish.market", contains: fresh fish, message: no-fish }
        - { command: "kubectl get endpointslices -n market -l kubernetes.io/service-name=fish -o jsonpath='={.items[*].endpoints[*].conditions.ready}='", contains: =true true=, message: one-stall }
  flowers:
    mode: level
    weight: 2
    check:
      all:
        - { command: "curl -s -m 2 http://172.18.0.3:30200", contains: red tulips, message: not-outside }
        - { command: "kubectl exec customer -- curl -s -m 2 http://flowers.market:8080", contains: red tulips, message: not-inside }
  where:
    mode: level
    check:
      command: >-
        [ -s fish.txt ] && [ "$(echo $(cat fish.txt))" = "$(kubectl get service fish -n market -o jsonpath='{.spec.clusterIP}')" ] && echo right
      contains: right
      message: other-address
