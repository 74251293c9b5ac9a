id: api/names-and-labels
level: do
minutes: 12
world: { nodes: 2, seed: 12 }
scene:
  apply: [shop/db.yaml, shop/web-service.yaml, shop/web.yaml, scene/pods.yaml]
  verify:
    - { command: "kubectl get pods -l 'env!=prod' -o name | wc -l", contains: "7", wholeNumbers: true }
    - { object: { resource: pods, name: web-next }, where: { status.phase: Running } }
protect: true
compareNewPods: true
tasks:
  how-many:
    mode: answer
    check: { oneOf: ["7", 七, 七个], message: count-again }
  leave-service:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: pods, name: web-next }, where: { status.phase: Running }, message: preview-gone }
        - command: kubectl get endpointslices -l kubernetes.io/service-name=web -o jsonpath='{.items[*].endpoints[*].targetRef.name}'
          contains: web-next
          not: true
          message: still-selected
        - command: kubectl exec deploy/web -- curl -sI -m 3 http://web
          contains: 302 Found
          message: shop-closed
  delete-by-label:
    keep:
      - { object: { resource: pods, labels: { app: db } } }
    mode: level
    weight: 2
    check:
      all:
        - { absent: { resource: pods, name: wishlist }, message: test-pod-left }
        - { absent: { resource: pods, name: indexer }, message: test-pod-left }
        - { absent: { resource: pods, name: refunds }, message: test-pod-left }
        - { object: { resource: pods, name: cart }, message: prod-pod-missing }
        - { object: { resource: pods, name: invoices }, message: prod-pod-missing }
        - { object: { resource: pods, name: web-next }, message: preview-gone }
  second-namespace:
    mode: level
    weight: 2
    check:
      all:
        - { container: { resource: deployments.apps, name: web }, image: "wordpress:6.8", message: real-shop-changed }
        - { object: { resource: deployments.apps, namespace: staging, name: web }, message: no-copy }
        - { container: { resource: deployments.apps, namespace: staging, name: web }, image: "wordpress:6.9" }
        - command: kubectl exec -n staging deploy/web -- curl -sI -m 3 http://web
          contains: 302 Found
          message: no-copy
        - command: kubectl scale deployment db --replicas=0; sleep 10; kubectl exec -n staging deploy/web -- curl -sI -m 3 http://web
          contains: 302 Found
          message: shared-database
