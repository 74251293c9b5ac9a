apiVersion: kubefold/v1
kind: Figure
title: { en: A slow start, zh-cn: 启动缓慢的服务器 }
cluster:
  images: [{ match: "example.com/shop:*", startup: 10s }]
duration: 18s
speed: 2
clients: [{ service: web }]
settings:
  - name: probe
    label: { en: Health check, zh-cn: 健康检查 }
    object: Deployment/web
    field: spec.template.spec.containers[0].readinessProbe
    options:
      - label: { en: None, zh-cn: 无 }
      - label: { en: Every second, zh-cn: 每秒一次 }
        value: { httpGet: { path: /, port: 80 }, periodSeconds: 1 }
    restart: true
    press: add
buttons:
  - name: add
    label: { en: Add a second Pod, zh-cn: 增加第二个 Pod }
    steps: [kubectl scale deployment web --replicas=2]
    restart: true
counters:
  - { measure: failed, label: { en: failed requests, zh-cn: 个请求失败 }, badIf: ">0" }
show:
  timeline: false
  code: false
  actors: [{ name: kubelet, acts: [start, find-unready, probe, probe-pass] }]
  pods: [served]
  columns: 2
narration:
  - when: { pods: 1 }
    text:
      en: One Pod serves every request. A new one needs ten seconds to load.
      zh-cn: 所有请求都由一个 Pod 处理。新的 Pod 需要十秒才能加载完毕。
  - when: { probe: None, elapsed: <11 }
    text:
      en: Once its process runs, the new Pod counts as ready. It is still loading, so its requests fail.
      zh-cn: 进程一启动，新的 Pod 就被视为就绪。但它还在加载，发给它的请求都会失败。
  - when: { ready: 1 }
    text:
      en: The new Pod has not passed the check yet, so the Service sends it no requests.
      zh-cn: 新的 Pod 还没有通过检查，Service 不会把请求发给它。
  - text:
      en: The new Pod has loaded, and both Pods serve requests.
      zh-cn: 新的 Pod 加载完毕，两个 Pod 都在处理请求。
claims:
  - says: about half of the requests fail for ten seconds
    steps: [press: add, finish, expect: { failed: 12..28, recovery: 9..12 }]
  - says: the Service sends it no requests
    steps: [choose: { probe: Every second }, finish, expect: { failed: 0, ready: 2 }, acts: [not ready yet, readiness passes]]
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
          image: example.com/shop:1
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
