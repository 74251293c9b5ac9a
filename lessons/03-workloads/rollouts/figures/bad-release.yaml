apiVersion: kubefold/v1
kind: Figure
title: { en: A release that never answers, zh-cn: 始终无法响应的版本 }
cluster:
  images:
    - { match: "example.com/shop:3", listens: [8080] }
    - { match: "example.com/shop:2", startup: 3s }
warmUp: 8s
duration: 16s
speed: 2
clients: [{ service: web }]
settings:
  - name: probe
    label: { en: Readiness probe, zh-cn: 就绪探针 }
    object: Deployment/web
    field: spec.template.spec.containers[0].readinessProbe
    options:
      - label: { en: Every second, zh-cn: 每秒一次 }
        value: { httpGet: { port: 80 }, periodSeconds: 1 }
      - label: { en: None, zh-cn: 无 }
    restart: true
    press: release
buttons:
  - name: release
    label: { en: Release version 3, zh-cn: 发布版本 3 }
    steps: [kubectl set image deploy/web web=example.com/shop:3]
    restart: true
    undo:
      label: { en: Roll back, zh-cn: 回滚 }
      steps: [kubectl rollout undo deploy/web]
counters:
  - { measure: failed, label: { en: failed requests, zh-cn: 个请求失败 }, badIf: ">0" }
show:
  timeline: false
  code: false
  actors: [{ name: kubelet, acts: [find-unready, probe, mark-ready] }]
  pods: [version]
  columns: 4
narration:
  - when: { after: start }
    text:
      en: Three Pods run version 2.
      zh-cn: 三个 Pod 运行着版本 2。
  - when: { release: 0, probe: None }
    text:
      en: The rollback is another rollout. The shop recovers as the Pods of version 2 finish loading.
      zh-cn: 回滚也是一次更新。随着版本 2 的 Pod 加载完毕，茶店逐渐恢复。
  - when: { release: 0 }
    text:
      en: The rollback only has to remove the broken Pod. No customer noticed it.
      zh-cn: 回滚只需移除那个有问题的 Pod，顾客毫无察觉。
  - when: { probe: Every second }
    text:
      en: The new Pod never becomes ready, so the rollout stalls and the old Pods keep serving.
      zh-cn: 新 Pod 始终无法就绪，因此更新停滞，旧 Pod 继续提供服务。
  - when: { versions: 2 }
    speed: 1
    text:
      en: Each broken Pod counts as ready, and replaces one that works.
      zh-cn: 每个有问题的 Pod 都被视为就绪，并替换掉一个正常的 Pod。
  - text:
      en: The rollout is complete, and no Pod of version 3 can serve a request.
      zh-cn: 更新完成了，但版本 3 的 Pod 没有一个能处理请求。
claims:
  - says: the rollout stalls and the old Pods keep serving
    steps:
      - press: release
      - finish
      - expect: { failed: 0, pods: 4, ready: 3 }
      - acts: [it is not ready yet]
      - press: release
      - finish
      - expect: { failed: 0, pods: 3, versions: 1 }
  - says: replaces every working Pod
    steps:
      - choose: { probe: None }
      - finish
      - expect: { versions: 1, ready: 3, client.failing: 1 }
      - acts: [has no probe]
      - press: release
      - finish
      - expect: { versions: 1, recovery: "<10" }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 3
  strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: example.com/shop:2
          lifecycle: { preStop: { sleep: { seconds: 2 } } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
