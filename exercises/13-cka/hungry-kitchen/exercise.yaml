id: cka/hungry-kitchen
level: exam
exam: { domain: troubleshooting, points: 5 }
minutes: 5
world: { nodes: 1, addOns: [metrics-server] }
scene:
  apply: [scene/namespaces.yaml, scene/kitchen.yaml]
  typed: >-
    kubectl patch deployment metrics-server -n kube-system --type=json
    -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'; sleep 45
  holds:
    - { typed: kubectl top pods -n kitchen, shows: oven }
tasks:
  memory:
    weight: 2
    check: { typed: "tr -d ' \\n' < hungry.txt", shows: fridge, says: not-that-one }
  cpu:
    weight: 2
    check:
      all:
        - { object: { resource: deployments.apps, namespace: kitchen, name: mixer }, where: { spec.replicas: 0 }, says: still-loud }
        - { object: { resource: deployments.apps, namespace: kitchen, name: oven }, where: { spec.replicas: 1 }, says: cold-oven }
        - { object: { resource: deployments.apps, namespace: kitchen, name: fridge }, where: { spec.replicas: 1 }, says: warm-fridge }
