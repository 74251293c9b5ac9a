apiVersion: kubefold/v1
kind: Figure
title: { en: Calling a Service, zh-cn: 访问 Service }
duration: 8s
clients: [{ service: web, keepsAddress: true, show: address }]
buttons:
  - name: replace
    label: { en: Replace the Pod, zh-cn: 替换 Pod }
    steps: [kubectl rollout restart deployment web]
    restart: true
counters:
  - { measure: failed, label: { en: failed requests, zh-cn: 个请求失败 }, badIf: ">0" }
show:
  timeline: false
  code: false
  actors: [{ name: endpointslice-controller, label: { en: Controller, zh-cn: 控制器 } }]
  pods: [ip]
  columns: 2
narration:
  - when: { after: replace }
    text:
      en: The new Pod gets a new address, and the Service follows it.
      zh-cn: 新的 Pod 会得到新地址，Service 随之切换过去。
  - text:
      en: The client calls an address that no Pod has, and yet a Pod answers.
      zh-cn: 客户端访问的地址不属于任何 Pod，却有 Pod 做出响应。
claims:
  - says: The client never notices
    steps: [press: replace, finish, expect: { endpoints: 1, mostPods: 2, terminating: 0, failed: 0 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 1
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: nginx:1.27
          lifecycle: { preStop: { sleep: { seconds: 2 } } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
