apiVersion: kubefold/v1
kind: Figure
title: { en: Requests in progress, zh-cn: 在请求处理到一半时停止 }
cluster:
  images:
    - { match: "example.com/shop:abrupt" }
    - { match: "example.com/shop:graceful", onSigterm: { exitAfter: 6s } }
duration: 10s
speed: 1.5
clients: [{ label: { en: Customers, zh-cn: 顾客 }, service: web, takes: 5s }]
settings:
  - name: server
    label: { en: The server, zh-cn: 服务器 }
    object: Deployment/web
    field: spec.template.spec.containers[0].image
    options:
      - { label: { en: Exits at once, zh-cn: 立即退出 }, value: "example.com/shop:abrupt" }
      - { label: { en: Finishes its work, zh-cn: 先处理完请求 }, value: "example.com/shop:graceful" }
    restart: true
    press: remove
buttons:
  - name: remove
    label: { en: Remove a Pod, zh-cn: 移除一个 Pod }
    steps: [kubectl scale deployment web --replicas=1]
    restart: true
counters:
  - { measure: failed, label: { en: failed requests, zh-cn: 个请求失败 }, badIf: ">0" }
show:
  timeline: false
  code: false
  actors: [kubelet]
  pods: [open]
  columns: 2
narration:
  - when: { after: start }
    text:
      en: Each request takes five seconds, so both Pods are always in the middle of some.
      zh-cn: 每个请求需要五秒，所以两个 Pod 上总有请求正在处理。
  - when: { server: Exits at once }
    text:
      en: The server exits at once, and its requests in progress fail, all at the same moment.
      zh-cn: 服务器立即退出，正在处理的请求在同一时刻全部失败。
  - when: { terminating: 1 }
    text:
      en: New requests go to the other Pod, while this one finishes those that it has.
      zh-cn: 新请求都发往另一个 Pod，这个 Pod 则继续处理已收到的请求。
  - text:
      en: The server exited after its last response. No request failed.
      zh-cn: 服务器发出最后一个响应后才退出，没有请求失败。
claims:
  - says: its requests in progress fail
    steps: [press: remove, finish, expect: { failed: ">5" }]
  - says: No request failed
    steps: [choose: { server: Finishes its work }, finish, expect: { failed: 0, terminating: 0 }]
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
      containers:
        - name: web
          image: example.com/shop:abrupt
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
