id: api/owners-and-finalizers
level: fix
minutes: 15
world: { nodes: 2, seed: 14 }
scene:
  apply: [scene/objects.yaml]
  verify:
    - { object: { resource: deployments.apps, name: storefront }, where: { status.readyReplicas: 2 } }
    - { object: { resource: configmaps, namespace: legacy-billing, name: invoice-bucket }, where: { "metadata.finalizers[0]": present } }
protect: { except: [{ resource: serviceaccounts, namespace: legacy-billing }] }
tasks:
  delete-deployment:
    mode: level
    check: { absent: { resource: deployments.apps, name: storefront }, message: deployment-exists }
  keep-pods:
    mode: level
    weight: 2
    needs: [delete-deployment]
    keep:
      - { object: { resource: pods, labels: { app: storefront } } }
    check: { count: { resource: pods, labels: { app: storefront } }, where: { status.phase: Running }, min: 2 }
  set-owner:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: configmaps, name: feature-flags }, message: configmap-missing }
        - { object: { resource: configmaps, name: flags-cache }, message: configmap-missing }
        - object: { resource: configmaps, name: flags-cache }
          where: { "metadata.ownerReferences[name=feature-flags].uid": present }
          message: no-owner
        - command: kubectl delete configmap feature-flags && sleep 5 && kubectl get configmap flags-cache
          contains: '"flags-cache" not found'
          message: not-collected
  find-finalizer:
    mode: answer
    check:
      equals: { resource: configmaps, namespace: legacy-billing, name: invoice-bucket }
      path: "metadata.finalizers[0]"
      message: wrong-finalizer
  delete-namespace:
    mode: level
    weight: 2
    check:
      all:
        - { absent: { resource: namespaces, name: legacy-billing }, message: namespace-exists }
        - { absent: { resource: configmaps, namespace: legacy-billing, name: invoice-bucket }, message: object-left }
