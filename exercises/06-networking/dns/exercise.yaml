id: networking/dns
level: fix
minutes: 20
world: { nodes: 2, seed: 31 }
scene:
  apply: [scene/namespaces.yaml, scene/shop.yaml, scene/clients.yaml]
  verify:
    - { command: kubectl logs -n billing deploy/invoicer --tail=1, contains: cannot reach catalog }
    - { command: kubectl logs -n shop deploy/storefront --tail=1, contains: "price lookup failed" }
    - { command: kubectl exec -n shop debug -- wget -qO- http://catalog, contains: Welcome }
protect: true
tasks:
  cross-namespace:
    keep:
      - { object: { resource: deployments.apps, namespace: billing, name: invoicer }, paths: ["spec.template.spec.containers[0].command", "spec.template.spec.containers[0].args"], replaceable: true, message: command-changed }
    mode: eventually
    within: 15
    weight: 2
    check:
      all:
        - { command: kubectl logs -n billing deploy/invoicer --tail=1, contains: synced, message: invoicer-fails }
        - object: { resource: deployments.apps, namespace: billing, name: invoicer }
          where: { spec.template.spec.hostAliases: absent }
          message: host-aliases
        - { command: kubectl exec -n billing deploy/invoicer -- printenv CATALOG_HOST | tr A-Z a-z, contains: catalog.shop, message: not-service-name }
  cluster-dns:
    keep:
      - { object: { resource: deployments.apps, namespace: shop, name: storefront }, paths: ["spec.template.spec.containers[0].command", "spec.template.spec.containers[0].args"], replaceable: true, message: command-changed }
    mode: eventually
    within: 15
    weight: 2
    check:
      all:
        - { command: kubectl logs -n shop deploy/storefront --tail=1, contains: prices loaded, message: storefront-fails }
        - object: { resource: deployments.apps, namespace: shop, name: storefront }
          where: { spec.template.spec.hostAliases: absent }
          message: host-aliases
  pod-records:
    keep:
      - { object: { resource: pods, namespace: shop, name: debug }, paths: [spec.hostAliases], replaceable: true }
      - { object: { resource: services, namespace: shop, name: catalog }, paths: [spec.selector], replaceable: true }
    mode: eventually
    within: 15
    weight: 2
    check:
      all:
        - { command: kubectl exec -n shop debug -- wget -qO- -T 2 http://cache-0.cache-headless, contains: Welcome, message: pod-name-fails }
        - { command: kubectl exec -n shop debug -- wget -qO- -T 2 http://cache-1.cache-headless, contains: Welcome, message: pod-name-fails }
        - { object: { resource: statefulsets.apps, namespace: shop, name: cache }, where: { spec.serviceName: cache-headless } }
        - { routes: { name: cache-headless, namespace: shop }, to: { labels: { app: cache } } }
  lookup-count:
    mode: answer
    check: { oneOf: ["5", 五, 五个], message: wrong-count }
