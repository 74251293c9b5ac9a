id: networking/ingress
level: fix
minutes: 20
world: { nodes: 2, seed: 32, addOns: [ingress-controller] }
scene:
  apply: [shop/db.yaml, shop/web.yaml, shop/web-service.yaml, scene/shop.yaml]
  verify:
    - { command: "curl -sI -H Host:shop.example http://172.18.0.3:30080/", contains: 302 Found }
protect: true
tasks:
  other-paths:
    keep:
      - { object: { resource: deployments.apps, name: web }, paths: ["spec.template.spec.containers[0].args"], replaceable: true }
      - { object: { resource: services, name: web }, paths: [spec.selector], replaceable: true }
    mode: level
    weight: 2
    check:
      all:
        - { command: "curl -sSL -H Host:shop.example http://172.18.0.3:30080/products/42", contains: WordPress, message: not-the-shop }
        - { command: "curl -sSL -H Host:shop.example http://172.18.0.3:30080/about", contains: WordPress, message: not-the-shop }
        - { command: "curl -sSL -H Host:shop.example http://172.18.0.3:30080/", contains: WordPress, message: not-the-shop }
        - { command: "curl -sSL -H Host:shop.example http://172.18.0.3:30080/orders-archive/7", contains: WordPress, message: not-the-shop }
  fix-503:
    keep:
      - { object: { resource: deployments.apps, name: blog }, paths: [spec.template.metadata.labels], message: relabelled }
      - { object: { resource: pods, labels: { app: blog } }, paths: [metadata.labels], replaceable: true, message: relabelled }
      - { object: { resource: deployments.apps, name: blog }, paths: [spec.template.spec, spec.replicas] }
    mode: level
    weight: 2
    check: { request: "http://shop.example/blog", contains: response from blog }
  orders:
    keep:
      - { object: { resource: deployments.apps, name: orders }, paths: ["spec.template.spec.containers[0].args"], replaceable: true }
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
      - { object: { resource: deployments.apps, name: fallback }, paths: ["spec.template.spec.containers[0].args"], replaceable: true }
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
    needs: [other-paths]
    weight: 2
    check: { request: "https://shop.example/wp-admin/install.php", contains: WordPress }
