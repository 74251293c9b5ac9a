apiVersion: kubefold/v1
kind: Figure
title: { en: The pace of a rollout, zh-cn: 更新的节奏 }
cluster:
  images: [{ match: "example.com/shop:*", startup: 3s }]
warmUp: 8s
duration: 24s
speed: 2
settings:
  - name: surge
    label: maxSurge
    object: Deployment/web
    field: spec.strategy.rollingUpdate.maxSurge
    options: [1, 2, 4]
    restart: true
    press: release
  - name: unavailable
    label: maxUnavailable
    object: Deployment/web
    field: spec.strategy.rollingUpdate.maxUnavailable
    options: [0, 1, 3]
    restart: true
    press: release
buttons:
  - name: release
    label: { en: Release version 2, zh-cn: 发布版本 2 }
    steps: [kubectl set image deploy/web web=example.com/shop:2]
    restart: true
counters:
  - { measure: untilReady, label: { en: to update, zh-cn: 更新耗时 }, unit: { en: s, zh-cn: 秒 } }
  - { measure: mostPods, label: { en: most Pods (not terminating), zh-cn: Pod 最多时（不含终止中） } }
  - { measure: fewestReady, label: { en: fewest ready, zh-cn: 就绪最少时 }, badIf: <4 }
show:
  code: false
  board: false
  lanes: 8
  actors: [deployment-controller]
  results: true
narration:
  - when: { after: start }
    text:
      en: Four Pods run version 1.
      zh-cn: 四个 Pod 运行着版本 1。
  - when: { versions: 1, ready: 4 }
    speed: 5
    text:
      en: Version 2 has taken over.
      zh-cn: 版本 2 已全面接替。
  - when: { unavailable: 0 }
    text:
      en: Four Pods must stay ready, so each old Pod waits for its replacement.
      zh-cn: 必须始终有四个 Pod 就绪，所以每个旧 Pod 都要等到接替者就绪。
  - text:
      en: Old Pods may leave early. That makes room for new ones, but fewer Pods carry the load.
      zh-cn: 旧 Pod 可以提前退出。这为新 Pod 腾出了位置，但承担负载的 Pod 变少了。
claims:
  - says: the update takes four rounds
    steps:
      - press: release
      - finish
      - expect: { untilReady: 15..22, mostPods: 5, fewestReady: 4 }
      - acts: ["had 5 ready, needs 4: shrinks the old ReplicaSet to 3", "had room for 1 more: grows the new ReplicaSet to 2"]
  - says: needs room for eight Pods
    steps: [choose: { surge: 4 }, finish, expect: { untilReady: "<6", mostPods: 8, fewestReady: 4 }]
  - says: leaves one Pod to serve every customer
    steps: [choose: { unavailable: 3 }, finish, expect: { untilReady: "<6", mostPods: 5, fewestReady: 1 }]
  - says: fewer Pods carry the load
    steps: [choose: { surge: 2 }, choose: { unavailable: 1 }, finish, expect: { mostPods: 6, fewestReady: 3 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 4
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: example.com/shop:1
          readinessProbe: { httpGet: { port: 80 }, periodSeconds: 1 }
          lifecycle: { preStop: { sleep: { seconds: 2 } } }
