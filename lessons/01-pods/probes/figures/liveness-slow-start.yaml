apiVersion: kubefold/v1
kind: Figure
title: { en: Killed while loading, zh-cn: 加载途中被终止 }
cluster:
  images:
    - { match: "example.com/shop:small", startup: 5s }
    - { match: "example.com/shop:large", startup: 20s }
warmUp: 0s
duration: 50s
speed: 5
clients: [{ service: web }]
settings:
  - name: load
    label: { en: Time to load, zh-cn: 加载时间 }
    object: Pod/web
    field: spec.containers[0].image
    options:
      - { label: { en: 5 seconds, zh-cn: 5 秒 }, value: "example.com/shop:small" }
      - { label: { en: 20 seconds, zh-cn: 20 秒 }, value: "example.com/shop:large" }
    restart: true
show:
  timeline: false
  code: false
  actors: [{ name: kubelet, acts: [start, probe, probe-fail, probe-pass, sigterm, restart, restart-back-off] }]
  pods: [ports, restarts]
narration:
  - when: { ready: 1 }
    speed: 10
    text:
      en: The server loaded before the third check, so it keeps running.
      zh-cn: 服务器在第三次检查之前加载完毕，因此得以继续运行。
  - when: { restarts: 0 }
    speed: 3
    text:
      en: The server is loading. It may fail two liveness checks, but not a third.
      zh-cn: 服务器正在加载。存活探针可以失败两次，但不能有第三次。
  - text:
      en: The kubelet kills the server before it has loaded, and each new container starts from the beginning.
      zh-cn: 服务器还没加载完就被 kubelet 终止，每个新容器又得从头开始。
claims:
  - says: so it keeps running
    steps: [finish, expect: { restarts: 0, ready: 1 }]
  - says: never serves a single request
    steps: [choose: { load: 20 seconds }, finish, expect: { restarts: ">1", served: 0 }, acts: [3 of 3, "liveness failed: restarts web"]]
---
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec:
  containers:
    - name: web
      image: example.com/shop:small
      readinessProbe: { httpGet: { port: 80 }, periodSeconds: 1 }
      livenessProbe: { httpGet: { port: 80 }, periodSeconds: 5, failureThreshold: 3 }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
