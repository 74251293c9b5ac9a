id: api/owners-and-finalizers
level: fix
minutes: 15
world: { nodes: 2, seed: 14 }
scene:
  apply: [shop/db.yaml, shop/web-service.yaml, shop/web.yaml, scene/objects.yaml]
  verify:
    - { object: { resource: deployments.apps, name: web }, where: { status.readyReplicas: 2 } }
    - { object: { resource: configmaps, namespace: winter-sale, name: invoice-bucket }, where: { "metadata.finalizers[0]": present } }
protect: { except: [{ resource: serviceaccounts, namespace: winter-sale }] }
tasks:
  delete-deployment:
    mode: level
    keep:
      - { object: { resource: pods, labels: { app: web } } }
    check: { absent: { resource: deployments.apps, name: web }, message: deployment-exists }
  keep-pods:
    mode: level
    weight: 2
    needs: [delete-deployment]
    keep:
      - { object: { resource: pods, labels: { app: web } } }
    check:
      all:
        - { count: { resource: pods, labels: { app: web } }, where: { status.phase: Running }, min: 2 }
        - { routes: { name: web }, to: { labels: { app: web } } }
  set-owner:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: configmaps, name: summer-sale }, message: configmap-missing }
        - { object: { resource: configmaps, name: banner }, message: configmap-missing }
        - object: { resource: configmaps, name: banner }
          where: { "metadata.ownerReferences[name=summer-sale].uid": present }
          message: no-owner
        - command: kubectl delete configmap summer-sale && sleep 5 && kubectl get configmap banner
          contains: '"banner" not found'
          message: not-collected
  find-finalizer:
    mode: answer
    check:
      equals: { resource: configmaps, namespace: winter-sale, name: invoice-bucket }
      path: "metadata.finalizers[0]"
      message: wrong-finalizer
  delete-namespace:
    mode: level
    weight: 2
    check:
      all:
        - { absent: { resource: namespaces, name: winter-sale }, message: namespace-exists }
        - { absent: { resource: configmaps, namespace: winter-sale, name: invoice-bucket }, message: object-left }
