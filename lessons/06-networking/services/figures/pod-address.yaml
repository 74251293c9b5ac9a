apiVersion: kubefold/v1
kind: Figure
title: { en: Calling a Pod by its address, zh-cn: 通过地址访问 Pod }
duration: 8s
clients: [{ pod: app=web, keepsAddress: true, show: address }]
buttons:
  - name: crash
    label: { en: Crash the container, zh-cn: 让容器崩溃 }
    steps: [crash: $POD]
  - name: replace
    label: { en: Replace the Pod, zh-cn: 替换 Pod }
    steps: [kubectl rollout restart deployment web]
counters:
  - { measure: failed, label: { en: failed requests, zh-cn: 个请求失败 }, badIf: ">0" }
show:
  timeline: false
  code: false
  actors: [{ name: kubelet, acts: [start, notice-exit, restart, restart-back-off, sigterm] }]
  pods: [ip]
  columns: 2
narration:
  - when: { after: crash, replace: 1 }
    text:
      en: A restart keeps the new Pod at its new address. The client still calls the old one.
      zh-cn: 重启后，新 Pod 用的仍是新地址，客户端却还在访问旧地址。
  - when: { after: crash }
    text:
      en: The container restarts inside the same Pod, so the address stays. Repeated crashes delay the restart.
      zh-cn: 容器在同一个 Pod 中重启，所以地址不变。反复崩溃会推迟重启。
  - when: { after: replace }
    text:
      en: The new Pod gets a new address. The client keeps calling the old one.
      zh-cn: 新的 Pod 会得到新地址，客户端却还在访问旧地址。
  - text:
      en: The client has the Pod's address, and every request arrives.
      zh-cn: 客户端知道 Pod 的地址，每个请求都能到达。
claims:
  - says: The address survives a crash
    steps: [press: crash, finish, expect: { restarts: 1, client.failing: 0 }]
  - says: The client keeps calling the old one
    steps: [press: replace, finish, expect: { ready: 1, client.failing: 1, failed: ">30" }]
  - says: the client will never find it again
    steps: [press: replace, finish, press: crash, finish, expect: { restarts: 1, served: 0 }]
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
          lifecycle: { preStop: { sleep: { seconds: 2 } } }
