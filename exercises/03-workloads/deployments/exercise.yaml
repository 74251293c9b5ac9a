id: workloads/deployments
level: do
minutes: 15
world: { nodes: 3, seed: 5 }
scene:
  apply: [shop/db.yaml, shop/web-service.yaml]
  files: [scene/web.yaml]
  command: >-
    kubectl patch deployment db -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"node-1"}}}}}';
    sleep 40
protect: true
compareNewPods: true
tasks:
  four-replicas:
    mode: edge
    weight: 2
    check:
      all:
        - { object: { resource: deployments.apps, name: web }, message: no-deployment }
        - object: { resource: deployments.apps, name: web }
          where: { spec.template.metadata.labels.app: web, spec.replicas: 4, status.readyReplicas: 4 }
        - { container: { resource: deployments.apps, name: web }, image: wordpress }
        - any:
            - { object: { resource: deployments.apps, name: web }, where: { "spec.template.spec.containers[*].envFrom": present } }
            - { object: { resource: deployments.apps, name: web }, where: { "spec.template.spec.containers[*].env[name=WORDPRESS_DB_HOST]": present } }
          message: no-settings
  six-replicas:
    mode: level
    weight: 2
    needs: [four-replicas]
    check:
      object: { resource: deployments.apps, name: web }
      where: { spec.replicas: 6 }
      message: not-six
  pod-killed:
    mode: edge
    needs: [four-replicas]
    check: { deleted: { resource: pods, labels: { app: web } }, directly: true, message: none-deleted }
  node-lost:
    mode: edge
    needs: [four-replicas]
    check:
      all:
        # This only chooses the message. It passes whenever the next check does.
        - any:
            - { object: { resource: nodes, name: node-2 }, where: { "status.conditions[type=Ready].status": Unknown } }
            - all:
                - { absent: { resource: nodes, name: node-1 }, where: { "status.conditions[type=Ready].status": Unknown } }
                - { absent: { resource: nodes, name: node-3 }, where: { "status.conditions[type=Ready].status": Unknown } }
          message: other-node-lost
        - object: { resource: nodes, name: node-2 }
          where: { "status.conditions[type=Ready].status": Unknown }
          message: node-still-ready
  healed:
    mode: level
    needs: [six-replicas, pod-killed, node-lost]
    check:
      all:
        - count: { resource: pods, labels: { app: web } }
          where: { "status.conditions[type=Ready].status": "True", metadata.deletionTimestamp: absent }
          min: 6
          message: not-healed
        - { object: { resource: deployments.apps, name: web }, where: { status.readyReplicas: 6 } }
        - command: kubectl exec deploy/web -- curl -sI -m 3 http://web
          contains: 302 Found
          message: shop-closed
  component-order:
    mode: answer
    check:
      choice: in-order
      options: [scheduler-first, kubelet-first, in-order, endpoints-first]
      accept:
        - deployment replicaset scheduler kubelet endpointslice
        - deployment, replicaset, scheduler, kubelet, endpointslice
        - deployment,replicaset,scheduler,kubelet,endpointslice
        - deployment、replicaset、scheduler、kubelet、endpointslice
