id: before-the-cluster/what-is-kubernetes
level: follow
minutes: 5
world: { nodes: 2, seed: 1 }
scene:
  apply: [shop/db.yaml, shop/web-service.yaml, shop/web.yaml]
  verify:
    - { object: { resource: deployments.apps, name: web }, where: { status.readyReplicas: 2 } }
protect: true
tasks:
  three-replicas:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: deployments.apps, name: web } }
        - { object: { resource: deployments.apps, name: web }, where: { spec.replicas: 3 }, message: wrong-replicas }
        - { object: { resource: deployments.apps, name: web }, where: { status.readyReplicas: 3 }, message: not-ready }
        - { routes: { name: web }, to: { labels: { app: web } } }
  replaced:
    mode: edge
    needs: [three-replicas]
    check: { deleted: { resource: pods, labels: { app: web } }, directly: true, message: none-deleted }
  chooses-node:
    mode: answer
    check:
      choice: kube-scheduler
      options: [kube-apiserver, kube-controller-manager, kube-scheduler, kubelet]
      accept: [default-scheduler, 调度器]
  starts-containers:
    mode: answer
    check:
      choice: kubelet
      options: [kube-controller-manager, kube-proxy, kube-scheduler, kubelet]
