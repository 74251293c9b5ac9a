id: networking/ingress
level: fix
minutes: 20
world: { nodes: 2, seed: 32, addOns: [ingress-controller] }
scene:
  apply: [scene/shop.yaml]
  verify:
    - { request: "http://shop.example/", contains: response from storefront }
protect: true
tasks:
  other-paths:
    keep:
      - { object: { resource: deployments.apps, name: storefront }, paths: [spec.template] }
      - { object: { resource: services, name: storefront }, paths: [spec.selector], replaceable: true }
    mode: level
    weight: 2
    check:
      all:
        - { request: "http://shop.example/products/42", contains: response from storefront }
        - { request: "http://shop.example/about", contains: response from storefront }
        - { request: "http://shop.example/", contains: response from storefront }
        - { request: "http://shop.example/orders-archive/7", contains: response from storefront }
  fix-503:
    keep:
      - { object: { resource: deployments.apps, name: blog }, paths: [spec.template.metadata.labels], message: relabelled }
      - { object: { resource: pods, labels: { app: blog } }, paths: [metadata.labels], replaceable: true, message: relabelled }
      - { object: { resource: deployments.apps, name: blog }, paths: [spec.template, spec.replicas] }
    mode: level
    weight: 2
    check: { request: "http://shop.example/blog", contains: response from blog }
  orders:
    keep:
      - { object: { resource: deployments.apps, name: orders }, paths: [spec.template] }
      - { object: { resource: services, name: orders }, paths: [spec.selector], replaceable: true }
    mode: level
    weight: 2
    check:
      all:
        - { request: "http://shop.example/orders", contains: response from orders }
        - { request: "http://shop.example/orders/7", contains: response from orders }
        - { request: "http://shop.example/orders/7/items", contains: response from orders }
  other-hosts:
    keep:
      - { object: { resource: deployments.apps, name: fallback }, paths: [spec.template] }
      - { object: { resource: services, name: fallback }, paths: [spec.selector], replaceable: true }
    mode: level
    check:
      all:
        - { request: "http://other.example/help", contains: response from fallback }
        - { request: "http://other.example/orders", contains: response from fallback }
        - { request: "http://www.example.org/", contains: response from fallback }
        - { request: "http://www.example.org/blog", contains: response from fallback }
  certificate:
    mode: level
    weight: 2
    check: { request: "https://shop.example/", contains: response from storefront }
