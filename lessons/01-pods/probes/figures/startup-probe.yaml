apiVersion: kubefold/v1
kind: Figure
title: { en: Time to start, zh-cn: 留出启动时间 }
cluster:
  images: [{ match: "example.com/shop:*", startup: 20s }]
warmUp: 0s
duration: 50s
speed: 5
clients: [{ service: web }]
settings:
  - name: probe
    label: { en: The startup probe allows, zh-cn: 启动探针允许的时间 }
    object: Pod/web
    field: spec.containers[0].startupProbe
    options:
      - label: { en: 10 s, zh-cn: 10 秒 }
        value: { httpGet: { port: 80 }, periodSeconds: 5, failureThreshold: 2 }
      - label: { en: 60 s, zh-cn: 60 秒 }
        value: { httpGet: { port: 80 }, periodSeconds: 5, failureThreshold: 12 }
      - label: { en: 300 s, zh-cn: 300 秒 }
        value: { httpGet: { port: 80 }, periodSeconds: 5, failureThreshold: 60 }
    restart: true
show:
  timeline: false
  code: false
  actors: [{ name: kubelet, acts: [start, probe, probe-fail, probe-pass, sigterm, restart, restart-back-off] }]
  pods: [ports, restarts]
narration:
  - when: { ready: 1 }
    speed: 8
    text:
      en: The startup probe has succeeded. From now on, the other two probes watch the server.
      zh-cn: 启动探针已成功。从现在起，由另外两种探针检查服务器。
  - when: { restarts: 0 }
    text:
      en: The server needs 20 seconds to load. Only the startup probe runs meanwhile.
      zh-cn: 服务器需要 20 秒来加载。在此期间只有启动探针在执行。
  - text:
      en: Ten seconds are too few. When a startup probe runs out of attempts, the kubelet restarts the container.
      zh-cn: 十秒不够用。启动探针的尝试次数用完后，kubelet 就会重启容器。
claims:
  - says: Ten seconds are too few
    steps: [finish, expect: { restarts: ">1", served: 0 }, acts: [2 of 2, "startup probe failed: restarts web"]]
  - says: the shop opens just as soon
    steps:
      - choose: { probe: 60 s }
      - finish
      - expect: { restarts: 0, untilReady: 24..27 }
      - acts: [2 of 12, startup passes, liveness passes]
      - choose: { probe: 300 s }
      - finish
      - expect: { restarts: 0, untilReady: 24..27 }
---
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec:
  containers:
    - name: web
      image: example.com/shop:large
      readinessProbe: { httpGet: { port: 80 }, periodSeconds: 1 }
      livenessProbe: { httpGet: { port: 80 }, periodSeconds: 5, failureThreshold: 3 }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
