apiVersion: kubefold/v1
kind: Figure
title: { en: A release without a readiness probe, zh-cn: 没有就绪探针的发布 }
cluster:
  nodes: 2
  images:
    - { match: "example.com/my-app:instant", listens: [80] }
    - { match: "example.com/my-app:slow", listens: [80], startup: 10s }
duration: 20s
speed: 2
clients: [{ service: my-app }]
settings:
  - name: startup
    label: { en: The program starts, zh-cn: 程序启动耗时 }
    object: Deployment/my-app
    field: spec.template.spec.containers[0].image
    restart: true
    options:
      - { label: { en: At once, zh-cn: 立即启动 }, value: "example.com/my-app:instant" }
      - { label: { en: In 10 seconds, zh-cn: 10 秒 }, value: "example.com/my-app:slow" }
buttons:
  - name: release
    label: { en: Release, zh-cn: 发布 }
    steps: [kubectl rollout restart deployment/my-app]
    restart: true
counters:
  - { measure: failed, label: { en: failed requests, zh-cn: 个请求失败 }, badIf: ">0" }
show:
  timeline: false
  code: false
  actors: [{ name: kubelet, acts: [mark-ready, sigterm] }]
  pods: [ports]
  columns: 2
narration:
  - when: { after: release, failed: ">0" }
    text:
      en: The new Pods counted as ready before they listened, so requests failed.
      zh-cn: 新 Pod 还没开始监听就被算作就绪，于是请求失败了。
  - when: { after: release }
    text:
      en: The Pods are replaced, and no request has failed.
      zh-cn: Pod 被替换，还没有请求失败。
  - text:
      en: Two Pods answer every request. Neither has a readiness probe.
      zh-cn: 两个 Pod 响应着所有请求，它们都没有就绪探针。
claims:
  - says: A program that starts at once loses no request
    steps: [choose: { startup: At once }, press: release, finish, expect: { failed: 0, ready: 2 }]
  - says: the old Pods are gone before the new ones listen, and requests fail for several seconds
    steps: [choose: { startup: In 10 seconds }, press: release, finish, expect: { downtime: 3..12, ready: 2 }, acts: [has no probe]]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: my-app }
spec:
  replicas: 2
  selector: { matchLabels: { app: my-app } }
  template:
    metadata: { labels: { app: my-app } }
    spec:
      containers:
        - name: main
          image: example.com/my-app:instant
          lifecycle: { preStop: { sleep: { seconds: 5 } } }
---
apiVersion: v1
kind: Service
metadata: { name: my-app }
spec:
  selector: { app: my-app }
  ports: [{ port: 80 }]
