id: extending/cloud-controller-manager
level: fix
minutes: 20
world: { nodes: 3, seed: 48, cloud: true }
scene:
  apply: [scene/manager.yaml, shop/db.yaml, shop/web.yaml, shop/web-service.yaml]
  command: >-
    kubectl patch service web -p '{"spec":{"type":"LoadBalancer"}}'
  verify:
    - count: { resource: nodes, labels: { kubernetes.io/os: linux } }
      where: { "spec.taints[0].key": "*/uninitialized" }
      min: 3
    - count: { resource: pods, namespace: kube-system, labels: { app: cloud-controller-manager } }
      where: { status.phase: Pending }
      min: 1
    - object: { resource: services, name: web }
      where: { status.loadBalancer.ingress: absent }
protect: true
tasks:
  initialize-nodes:
    mode: level
    check:
      all:
        - { absent: { resource: nodes, labels: { kubernetes.io/os: linux } }, where: { spec.providerID: absent }, message: no-provider-id }
        - command: |-
            kubectl get deployment cloud-controller-manager -n kube-system -o jsonpath='{.spec.template.spec.tolerations}' | grep -qE 'uninitialized|[{]("effect":"NoSchedule",)?"operator":"Exists"' && echo tolerated
          contains: tolerated
          message: no-toleration
        - { object: { resource: deployments.apps, name: web }, where: { status.readyReplicas: ">=2" }, message: not-ready }
  load-balancer:
    mode: level
    weight: 2
    needs: [initialize-nodes]
    check:
      all:
        - command: curl -sL --max-time 2 http://$(kubectl get service web -o jsonpath='{.status.loadBalancer.ingress[0].ip}')
          contains: WordPress
          message: no-address
        - permissions: { serviceAccount: kube-system/cloud-controller-manager }
          atMost:
            - { namespace: "*", clusterRole: "system:cloud-controller-manager" }
            - { namespace: "*", verbs: ["*"], resources: [services, services/status, services/finalizers, services/proxy] }
  delete-instance:
    keep:
      - { object: { resource: nodes, name: node-1 } }
      - { object: { resource: nodes, name: node-2 } }
    mode: level
    check:
      all:
        - { command: cloud | grep -c 'node-3 .*medium', contains: "0", wholeNumbers: true, message: instance-exists }
        - { absent: { resource: nodes, name: node-3 }, message: node-exists }
