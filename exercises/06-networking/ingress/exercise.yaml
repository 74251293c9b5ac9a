id: networking/ingress
level: fix
minutes: 20
world: { nodes: 2, seed: 32, addOns: [ingress-controller] }
scene:
  apply: [scene/bakery.yaml]
  verify:
    - { request: "http://bakery.example/", contains: this is home }
protect: true
tasks:
  not-found:
    keep:
      - { object: { resource: deployments.apps, name: home }, paths: [spec.template] }
      - { object: { resource: services, name: home }, paths: [spec.selector], replaceable: true }
    mode: level
    weight: 2
    check:
      all:
        - { request: "http://bakery.example/bread/rye", contains: this is home }
        - { request: "http://bakery.example/cakes", contains: this is home }
        - { request: "http://bakery.example/", contains: this is home }
        - { request: "http://bakery.example/orders-archive/7", contains: this is home }
  nobody-there:
    keep:
      - { object: { resource: deployments.apps, name: news }, paths: [spec.template.metadata.labels], message: relabelled }
      - { object: { resource: pods, labels: { app: news } }, paths: [metadata.labels], replaceable: true, message: relabelled }
      - { object: { resource: deployments.apps, name: news }, paths: [spec.template, spec.replicas] }
    mode: level
    weight: 2
    check: { request: "http://bakery.example/news", contains: this is news }
  orders:
    keep:
      - { object: { resource: deployments.apps, name: orders }, paths: [spec.template] }
      - { object: { resource: services, name: orders }, paths: [spec.selector], replaceable: true }
    mode: level
    weight: 2
    check:
      all:
        - { request: "http://bakery.example/orders", contains: this is orders }
        - { request: "http://bakery.example/orders/7", contains: this is orders }
        - { request: "http://bakery.example/orders/7/items", contains: this is orders }
  strangers:
    keep:
      - { object: { resource: deployments.apps, name: lost }, paths: [spec.template] }
      - { object: { resource: services, name: lost }, paths: [spec.selector], replaceable: true }
    mode: level
    check:
      all:
        - { request: "http://butcher.example/ham", contains: this is lost }
        - { request: "http://butcher.example/orders", contains: this is lost }
        - { request: "http://www.example.org/", contains: this is lost }
        - { request: "http://www.example.org/news", contains: this is lost }
  certificate:
    mode: level
    weight: 2
    check: { request: "https://bakery.example/", contains: this is home }
