id: extending/cloud-controller-manager
level: fix
minutes: 20
world: { nodes: 3, seed: 48, cloud: true }
scene:
  apply: [scene/manager.yaml, scene/fair.yaml]
  holds:
    - count: { resource: nodes, labels: { kubernetes.io/os: linux } }
      where: { "spec.taints[0].key": "*/uninitialized" }
      least: 3
    - count: { resource: pods, namespace: kube-system, labels: { app: cloud-controller-manager } }
      where: { status.phase: Pending }
      least: 1
    - object: { resource: services, namespace: fair, name: carousel }
      where: { status.loadBalancer.ingress: absent }
tasks:
  greeted:
    mode: level
    check:
      all:
        - { absent: { resource: nodes, labels: { kubernetes.io/os: linux } }, where: { spec.providerID: absent }, says: stranger }
        - { object: { resource: deployments.apps, namespace: fair, name: carousel }, where: { status.readyReplicas: 2 }, says: stands-still }
  entrance:
    mode: level
    weight: 2
    needs: [greeted]
    check:
      typed: curl -s --max-time 2 http://$(kubectl get service carousel -n fair -o jsonpath='{.status.loadBalancer.ingress[0].ip}')
      shows: round and round
      says: no-entrance
  thrift:
    mode: level
    check:
      all:
        - { typed: cloud | grep -c 'node-3 .*medium', shows: "0", says: still-paid }
        - { absent: { resource: nodes, name: node-3 }, says: ghost }
