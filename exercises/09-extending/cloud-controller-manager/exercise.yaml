id: extending/cloud-controller-manager
level: fix
minutes: 20
world: { nodes: 3, seed: 48, cloud: true }
scene:
  apply: [scene/manager.yaml, scene/fair.yaml]
  verify:
    - count: { resource: nodes, labels: { kubernetes.io/os: linux } }
      where: { "spec.taints[0].key": "*/uninitialized" }
      min: 3
    - count: { resource: pods, namespace: kube-system, labels: { app: cloud-controller-manager } }
      where: { status.phase: Pending }
      min: 1
    - object: { resource: services, namespace: fair, name: carousel }
      where: { status.loadBalancer.ingress: absent }
protect: true
tasks:
  greeted:
    mode: level
    check:
      all:
        - { absent: { resource: nodes, labels: { kubernetes.io/os: linux } }, where: { spec.providerID: absent }, message: stranger }
        - command: |-
            kubectl get deployment cloud-controller-manager -n kube-system -o jsonpath='{.spec.template.spec.tolerations}' | grep -qE 'uninitialized|[{]("effect":"NoSchedule",)?"operator":"Exists"' && echo tolerated
          contains: tolerated
          message: no-toleration
        - { object: { resource: deployments.apps, namespace: fair, name: carousel }, where: { status.readyReplicas: 2 }, message: stands-still }
  entrance:
    mode: level
    weight: 2
    needs: [greeted]
    check:
      all:
        - command: curl -s --max-time 2 http://$(kubectl get service carousel -n fair -o jsonpath='{.status.loadBalancer.ingress[0].ip}')
          contains: round and round
          message: no-entrance
        - permissions: { serviceAccount: kube-system/cloud-controller-manager }
          atMost:
            - { namespace: "*", clusterRole: "system:cloud-controller-manager" }
            - { namespace: "*", verbs: ["*"], resources: [services, services/status] }
  thrift:
    keep:
      - { object: { resource: nodes, name: node-1 } }
      - { object: { resource: nodes, name: node-2 } }
    mode: level
    check:
      all:
        - { command: cloud | grep -c 'node-3 .*medium', contains: "0", message: still-paid }
        - { absent: { resource: nodes, name: node-3 }, message: ghost }
