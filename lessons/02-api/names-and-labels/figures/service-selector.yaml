apiVersion: kubefold/v1
kind: Figure
title: { en: A selector steers requests, zh-cn: 选择算符决定请求的去向 }
file: web.yaml
clients: [{ service: web, label: { en: Customers, zh-cn: 顾客 } }]
settings:
  - name: selector
    label: { en: The Service selects, zh-cn: Service 的选择算符 }
    object: Service/web
    field: spec.selector
    options:
      - { label: team=shop, value: { team: shop } }
      - { label: env=prod, value: { env: prod } }
      - { label: { en: Both labels, zh-cn: 两个标签 }, value: { team: shop, env: prod } }
readings:
  first:
    resource: endpointslices.discovery.k8s.io
    labels: { kubernetes.io/service-name: web }
    path: endpoints[0].targetRef.name
  second:
    resource: endpointslices.discovery.k8s.io
    labels: { kubernetes.io/service-name: web }
    path: endpoints[1].targetRef.name
show:
  pods: [label:team, label:env]
  selector: true
  code: false
narration:
  - when: { selector: team=shop }
    text:
      en: About half of the customers land on the test version, `web-next`.
      zh-cn: 大约一半的顾客访问到了测试版本 `web-next`。
  - when: { selector: env=prod }
    text:
      en: The test version is out, but now `ledger` gets requests for the shop.
      zh-cn: 测试版本被排除了，但 `ledger` 收到了发给茶店的请求。
  - text:
      en: "Every request reaches `web`, the only Pod that has both labels."
      zh-cn: 所有请求都到达 `web`，因为只有它同时带有这两个标签。
claims:
  - says: land on the test version
    steps: [wait: 2s, expect: { endpoints: 2, first: [web, web-next], second: [web, web-next] }]
  - says: ledger gets requests for the shop
    steps: [choose: { selector: env=prod }, wait: 2s, expect: { first: [web, ledger], second: [web, ledger] }]
  - says: Every request reaches web
    steps: [choose: { selector: Both labels }, wait: 2s, expect: { endpoints: 1, first: web, failed: 0 }]
---
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { team: shop, env: prod } }
spec:
  containers: [{ name: app, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Pod
metadata: { name: web-next, labels: { team: shop, env: test } }
spec:
  containers: [{ name: app, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Pod
metadata: { name: ledger, labels: { team: billing, env: prod } }
spec:
  containers: [{ name: app, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { team: shop }
  ports: [{ port: 80 }]
