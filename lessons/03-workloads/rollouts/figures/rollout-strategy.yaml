apiVersion: kubefold/v1
kind: Figure
title: { en: Two ways to replace Pods, zh-cn: 替换 Pod 的两种方式 }
cluster:
  images: [{ match: "example.com/shop:*", startup: 3s }]
warmUp: 8s
duration: 20s
speed: 2
clients: [{ service: web }]
settings:
  - name: strategy
    label: { en: Replace the Pods, zh-cn: 替换 Pod 的方式 }
    object: Deployment/web
    field: spec.strategy.type
    options:
      - { label: { en: All at once, zh-cn: 一次全部替换 }, value: Recreate }
      - { label: { en: One by one, zh-cn: 逐个替换 }, value: RollingUpdate }
    restart: true
    press: release
buttons:
  - name: release
    label: { en: Release version 2, zh-cn: 发布版本 2 }
    steps: [kubectl set image deploy/web web=example.com/shop:2]
    restart: true
counters:
  - { measure: failed, label: { en: failed requests, zh-cn: 个请求失败 }, badIf: ">0" }
show:
  board: false
  lanes: 6
  code: false
  actors: [deployment-controller]
narration:
  - when: { after: start }
    text:
      en: Three Pods run version 1. A new Pod needs three seconds to load.
      zh-cn: 三个 Pod 运行着版本 1。新的 Pod 需要三秒来加载。
  - when: { pods: 0 }
    text:
      en: All old Pods shut down first. No new Pod starts until they have stopped.
      zh-cn: 所有旧 Pod 先关闭。在它们停止之前，不会启动新 Pod。
  - when: { strategy: All at once, ready: <3 }
    text:
      en: The shop is closed until a new Pod has loaded.
      zh-cn: 在有新 Pod 加载完毕之前，茶店无法访问。
  - when: { versions: 2 }
    text:
      en: An old Pod leaves only when a new one is ready to take its place.
      zh-cn: 只有新 Pod 就绪、可以接替时，旧 Pod 才会退出。
  - text:
      en: Version 2 has taken over.
      zh-cn: 版本 2 已全面接替。
claims:
  - says: closes the shop for several seconds
    steps: [press: release, finish, expect: { downtime: 3..8, fewestReady: 0, untilReady: "<9" }]
  - says: takes longer, but no request fails
    steps:
      - choose: { strategy: One by one }
      - finish
      - expect: { failed: 0, versions: 1, fewestReady: 3, untilReady: ">10" }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 3
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: example.com/shop:1
          readinessProbe: { httpGet: { port: 80 }, periodSeconds: 1 }
          lifecycle: { preStop: { sleep: { seconds: 2 } } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
