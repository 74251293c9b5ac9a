id: cka/hungry-kitchen
level: exam
exam: { domain: troubleshooting, points: 5, lesson: troubleshooting/usage-logs-signals }
minutes: 5
world: { nodes: 1, addOns: [metrics-server] }
scene:
  apply: [scene/namespaces.yaml, scene/kitchen.yaml]
  command: >-
    kubectl patch deployment metrics-server -n kube-system --type=json
    -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'; sleep 45
  verify:
    - { command: kubectl top pods -n kitchen, contains: oven }
protect: true
tasks:
  memory:
    weight: 2
    check:
      command: >-
        name=$(echo $(sed 's#^pod/##' hungry.txt));
        echo "$name" | grep -Eq '^fridge-[a-z0-9]+-[a-z0-9]{5}$' && kubectl get pods,events -n kitchen | grep -q "$name" && echo matches
      contains: matches
      message: not-that-one
  cpu:
    keep:
      - { object: { resource: deployments.apps, namespace: kitchen, name: oven }, paths: [spec.template] }
      - { object: { resource: deployments.apps, namespace: kitchen, name: fridge }, paths: [spec.template] }
    weight: 2
    check:
      all:
        - { object: { resource: deployments.apps, namespace: kitchen, name: mixer }, where: { spec.replicas: 0 }, message: still-loud }
        - { object: { resource: deployments.apps, namespace: kitchen, name: oven }, where: { spec.replicas: 1 }, message: cold-oven }
        - { object: { resource: deployments.apps, namespace: kitchen, name: fridge }, where: { spec.replicas: 1 }, message: warm-fridge }
