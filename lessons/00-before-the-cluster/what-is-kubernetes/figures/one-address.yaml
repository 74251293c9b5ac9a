apiVersion: kubefold/v1
kind: Figure
title: { en: An address that stays, zh-cn: 不变的地址 }
cluster: { nodes: 2, seed: 2 }
duration: 8s
clients:
  - { name: ben, label: Ben, service: web, show: address }
  - { name: ana, label: Ana, pod: app=web, keepsAddress: true, show: address }
buttons:
  - name: delete
    label: { en: Delete a Pod, zh-cn: 删除一个 Pod }
    steps: [kubectl delete pod $POD]
    restart: true
counters:
  - { measure: ben.failed, label: { en: failed for Ben, zh-cn: Ben 失败的请求 }, badIf: ">0" }
  - { measure: ana.failed, label: { en: failed for Ana, zh-cn: Ana 失败的请求 }, badIf: ">0" }
show:
  timeline: false
  pods: [ip]
  actors:
    - { name: endpointslice-controller, label: { en: Another controller, zh-cn: 另一个控制器 } }
  columns: 1
  code: false
narration:
  - when: { delete: 0 }
    text:
      en: Ana always reaches the same Pod. The Service spreads Ben's requests over both.
      zh-cn: Ana 总是访问同一个 Pod，而 Service 把 Ben 的请求分发给两个 Pod。
  - text:
      en: The replacement gets a new address. The Service follows, but Ana keeps calling the old one.
      zh-cn: 替代的 Pod 会得到新地址。Service 会跟上变化，Ana 却还在访问旧地址。
claims:
  - says: Ana is locked out, while Ben keeps shopping
    steps:
      - press: delete
      - finish
      - expect: { ana.failing: 1, ben.failed: 0, endpoints: 2 }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers: [{ name: web, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
