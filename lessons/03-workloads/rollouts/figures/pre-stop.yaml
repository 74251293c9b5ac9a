apiVersion: kubefold/v1
kind: Figure
title: { en: The race at shutdown, zh-cn: 关闭时的竞态 }
cluster:
  images: [{ match: "example.com/shop:*", startup: 3s }]
warmUp: 8s
duration: 9s
clients: [{ service: web }]
settings:
  - name: pause
    label: { en: Pause before SIGTERM, zh-cn: SIGTERM 之前的等待 }
    object: Deployment/web
    field: spec.template.spec.containers[0].lifecycle
    options:
      - label: { en: None, zh-cn: 无 }
      - label: { en: 2 seconds, zh-cn: 2 秒 }
        value: { preStop: { sleep: { seconds: 2 } } }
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
  timeline: false
  code: false
  actors:
    - kube-proxy
    - { name: kubelet, acts: [pre-stop, sigterm] }
  pods: [version]
  columns: 2
narration:
  - when: { after: start }
    text:
      en: One Pod runs version 1. The server exits as soon as it gets SIGTERM.
      zh-cn: 一个 Pod 运行着版本 1。服务器一收到 SIGTERM 就会退出。
  - when: { failed: ">0" }
    text:
      en: The old server stopped while the node was still sending it requests.
      zh-cn: 旧服务器已经停止，节点却还在向它发送请求。
  - when: { pause: 2 seconds, terminating: ">0" }
    text:
      en: The old server keeps answering while the node updates its rules.
      zh-cn: 节点更新规则期间，旧服务器仍在响应请求。
  - when: { pause: 2 seconds, versions: 1 }
    text:
      en: Version 2 has taken over, and no request failed.
      zh-cn: 版本 2 已全面接替，没有请求失败。
  - text:
      en: Watch the requests at the moment when the old Pod leaves.
      zh-cn: 请留意旧 Pod 退出那一刻的请求。
claims:
  - says: a few requests fail as the old Pod leaves
    steps:
      - press: release
      - finish
      - expect: { failed: 2..12, fewestReady: 1 }
      - acts: [tells web A to stop, still sends to web A, stops sending to web A]
  - says: no request failed
    steps:
      - choose: { pause: 2 seconds }
      - finish
      - expect: { failed: 0, versions: 1 }
      - acts: [runs the preStop hook of web A, stops sending to web A, preStop pauses, SIGTERM]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 1
  strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: example.com/shop:1
          readinessProbe: { httpGet: { port: 80 }, periodSeconds: 1 }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
