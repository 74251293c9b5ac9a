apiVersion: kubefold/v1
kind: Figure
title: { en: No room for the shop, zh-cn: 茶店无处可放 }
cluster:
  nodes: [{ cpu: 2 }]
warmUp: 10s
settings:
  - name: priority
    label: { en: Priority of web, zh-cn: web 的优先级 }
    object: Deployment/web
    field: spec.template.spec.priorityClassName
    options: [label: 0, { label: 1000, value: high-priority }]
    restart: true
    press: add
buttons:
  - name: add
    label: { en: Add a web Pod, zh-cn: 增加一个 web Pod }
    steps: [kubectl scale deployment web --replicas=2]
    restart: true
readings:
  web: { labels: { app: web }, where: { status.phase: Running } }
show: { actors: [scheduler], nodes: [cpu], colorBy: "label:app", columns: 3, pending: true }
narration:
  - when: { add: 0 }
    text:
      en: Three Pods request `600m` each, and the cluster's own Pods the other `200m`. A fourth will not fit.
      zh-cn: 三个 Pod 各请求 `600m`，其余 `200m` 属于集群自身的 Pod，再也放不下第四个。
  - when: { priority: 0 }
    text:
      en: All Pods are equally important, so the new one waits.
      zh-cn: 所有 Pod 同等重要，新来的只能等待。
  - when: { web: 1 }
    text:
      en: The scheduler removes a `reports` Pod to make room.
      zh-cn: 调度器移除一个 `reports` Pod 来腾出资源。
  - text:
      en: The new `web` Pod runs, and the replacement for `reports` waits instead.
      zh-cn: 新的 `web` Pod 已在运行，轮到 `reports` 的替代 Pod 等待了。
claims:
  - says: the new one waits
    steps:
      - press: add
      - wait: 10s
      - expect: { web: 1, pending: 1, ready: 3 }
  - says: the replacement for reports waits instead
    steps:
      - choose: { priority: 1000 }
      - until: { web: 2, pending: 1, ready: 3 }
      - acts: [needs the room, chooses node-1 for web B]
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: { name: high-priority }
value: 1000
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
          resources: { requests: { cpu: 600m } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: reports }
spec:
  replicas: 2
  selector: { matchLabels: { app: reports } }
  template:
    metadata: { labels: { app: reports } }
    spec:
      containers:
        - name: reports
          image: nginx:1.27
          resources: { requests: { cpu: 600m } }
          lifecycle: { preStop: { sleep: { seconds: 2 } } }
