id: ckad/services
level: exam
minutes: 6
exam: { domain: networking, points: 6, lesson: networking/services }
world: { nodes: 1, seed: 15 }
scene:
  apply: [scene/market.yaml]
protect: true
tasks:
  fish:
    keep:
      - { object: { resource: deployments.apps, namespace: market, name: fish }, paths: [spec.replicas, spec.template.metadata.labels, spec.template.spec], message: workload-changed }
      - { object: { resource: pods, namespace: market, labels: { stall: fish } }, paths: [metadata.labels], replaceable: true, message: workload-changed }
    mode: level
    weight: 3
    check:
      all:
        - { routes: { namespace: market, name: fish }, to: { labels: { stall: fish } }, port: 80, targetPort: 7070 }
        - { command: "kubectl exec customer -- curl -s -m 2 http://fish.market", contains: fresh fish, message: no-fish }
  flowers:
    mode: level
    weight: 2
    check:
      all:
        - { routes: { namespace: market, name: flowers }, to: { labels: { stall: flowers } }, port: 8080, targetPort: 5678 }
        - object: { resource: services, namespace: market, name: flowers }
          where: { spec.type: NodePort, "spec.ports[port=8080].nodePort": 30200 }
        - { command: "curl -s -m 2 http://172.18.0.3:30200", contains: red tulips, message: not-outside }
  where:
    mode: level
    check:
      command: >-
        [ -s fish.txt ] && [ "$(echo $(cat fish.txt))" = "$(kubectl get service fish -n market -o jsonpath='{.spec.clusterIP}')" ] && echo right
      contains: right
      message: other-address
