apiVersion: kubefold/v1
kind: Figure
title: { en: Emptying a node, zh-cn: 腾空一个节点 }
cluster:
  nodes: 2
  setup: [kubectl cordon node-2]
warmUp: 15s
prepare: [kubectl uncordon node-2]
duration: 16s
speed: 2
clients: [{ service: web }]
buttons:
  - name: drain
    label: { en: Drain node-1, zh-cn: 腾空 node-1 }
    steps: [kubectl drain node-1 --ignore-daemonsets]
    restart: true
counters:
  - { measure: failed, label: { en: failed requests, zh-cn: 个请求失败 }, badIf: ">0" }
show:
  timeline: false
  actors:
    - { name: user, label: kubectl drain, acts: [evict], when: { drain: 1 } }
    - replicaset-controller
  columns: 3
narration:
  - when: { drain: 0 }
    text:
      en: All three Pods run on `node-1`.
      zh-cn: 三个 Pod 都运行在 `node-1` 上。
  - when: { ready: 0 }
    text:
      en: All three Pods were told to stop at once, and no replacement is ready yet.
      zh-cn: 三个 Pod 同时被要求停止，而替代的 Pod 还没有一个就绪。
  - text:
      en: The shop is back, on `node-2`.
      zh-cn: 茶店在 `node-2` 上恢复了。
claims:
  - says: about ten seconds
    steps:
      - expect: { placement: 3/0 }
      - press: drain
      - finish
      - expect: { fewestReady: 0, downtime: 8..12, placement: 0/3, commands: 0 }
      - acts: [evicts (deletes) 3 Pods, "had 0, wants 3"]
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
          image: nginx:1.27
          readinessProbe: { httpGet: { path: /, port: 80 }, initialDelaySeconds: 8, periodSeconds: 1 }
          lifecycle: { preStop: { sleep: { seconds: 1 } } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
