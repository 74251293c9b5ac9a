apiVersion: kubefold/v1
kind: Figure
title: { en: A bug that no probe sees, zh-cn: 探针发现不了的缺陷 }
cluster:
  images:
    - { match: "example.com/shop:2", startup: 2s, paths: { /checkout: { status: 500 } } }
    - { match: "example.com/shop:1", paths: { /checkout: {} } }
warmUp: 5s
duration: 20s
speed: 2
clients: [{ label: { en: Customers at the checkout, zh-cn: 结账的顾客 }, service: web, path: /checkout }]
buttons:
  - name: release
    label: { en: Release version 2, zh-cn: 发布版本 2 }
    steps: [kubectl set image deploy/web web=example.com/shop:2]
    restart: true
counters:
  - { measure: failed, label: { en: failed checkouts, zh-cn: 次结账失败 }, badIf: ">0" }
show:
  timeline: false
  actors: [{ name: kubelet, acts: [probe-pass] }]
  pods: [version]
  columns: 6
  code: false
narration:
  - when: { after: start }
    text:
      en: Four Pods run version 1, and every checkout succeeds.
      zh-cn: 四个 Pod 运行着版本 1，每次结账都成功。
  - when: { versions: 2 }
    text:
      en: Each new Pod passes its readiness probe, so the rollout goes on.
      zh-cn: 每个新 Pod 都通过了就绪探针，因此更新继续进行。
  - text:
      en: The rollout has succeeded, and every checkout fails.
      zh-cn: 更新成功了，而每次结账都会失败。
claims:
  - says: The rollout has succeeded, and every checkout fails
    steps: [press: release, finish, expect: { versions: 1, ready: 4, client.response: HTTP 500, failed: ">15" }, acts: [readiness passes]]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 4
  strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: example.com/shop:1
          readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 }
          lifecycle: { preStop: { sleep: { seconds: 2 } } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
