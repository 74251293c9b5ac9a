apiVersion: kubefold/v1
kind: Figure
title: { en: A few customers first, zh-cn: 先让少数顾客试用 }
cluster:
  images:
    - { match: "example.com/shop:2", paths: { /checkout: { status: 500 } } }
    - { match: "example.com/shop:1", paths: { /checkout: {} } }
warmUp: 5s
duration: 20s
speed: 2
clients: [{ name: customers, label: { en: Checkouts, zh-cn: 结账请求 }, service: web, path: /checkout, rate: 200/s }]
settings:
  - name: canaries
    label: { en: Pods of version 2, zh-cn: 版本 2 的 Pod 数 }
    object: Deployment/v2
    field: spec.replicas
    options: [0, 1, 2, 3, 4]
    slider: true
counters:
  - { measure: customers.errors, label: { en: of checkouts fail, zh-cn: 的结账失败 }, unit: "%", badIf: ">0" }
show:
  timeline: false
  rows: 2
  columns: 2
  groups:
    - { label: { en: v1 (works), zh-cn: v1（正常） }, pods: version=v1 }
    - { label: { en: v2 (has a bug), zh-cn: v2（有缺陷） }, pods: version=v2 }
  selector: true
  code: false
narration:
  - when: { canaries: 0, after: start }
    text:
      en: The Service selects `app=web`, a label that the Pods of both Deployments have.
      zh-cn: Service 选择 `app=web`，两个 Deployment 的 Pod 都带有这个标签。
  - when: { canaries: 0 }
    text:
      en: The release is aborted. Version 1 was never touched.
      zh-cn: 发布已中止，版本 1 始终没有被改动。
  - when: { ready: <pods }
    text:
      en: Version 2 is starting, and gets no checkouts until it is ready.
      zh-cn: 版本 2 正在启动，就绪之前不会收到结账请求。
  - when: { canaries: 1 }
    text:
      en: One Pod in five gets about a fifth of the checkouts. That is enough to see the bug.
      zh-cn: 五个 Pod 中的一个收到约五分之一的结账请求，这已足以发现缺陷。
  - text:
      en: Every ready Pod gets an equal share, so the replica counts decide the split.
      zh-cn: 每个就绪的 Pod 分到同样多的请求，因此比例由副本数决定。
claims:
  - says: about a fifth of the checkouts
    steps:
      - choose: { canaries: 1 }
      - wait: 8s
      - expect: { customers.errors: 14..26 }
      - choose: { canaries: 0 }
      - wait: 6s
      - expect: { customers.errors: 0, ready: 4 }
  - says: the replica counts decide the split
    steps: [choose: { canaries: 2 }, wait: 8s, expect: { customers.errors: 27..40 }]
  - says: Every ready Pod gets an equal share
    steps: [choose: { canaries: 4 }, wait: 8s, expect: { customers.errors: 43..57 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: v1 }
spec:
  replicas: 4
  selector: { matchLabels: { app: web, version: v1 } }
  template:
    metadata: { labels: { app: web, version: v1 } }
    spec:
      containers:
        - name: web
          image: example.com/shop:1
          readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 }
          lifecycle: { preStop: { sleep: { seconds: 2 } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: v2 }
spec:
  replicas: 0
  selector: { matchLabels: { app: web, version: v2 } }
  template:
    metadata: { labels: { app: web, version: v2 } }
    spec:
      containers:
        - name: web
          image: example.com/shop:2
          readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 }
          lifecycle: { preStop: { sleep: { seconds: 2 } } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
