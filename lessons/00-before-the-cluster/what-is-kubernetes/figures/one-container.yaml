apiVersion: kubefold/v1
kind: Figure
title: { en: One container, zh-cn: 一个容器 }
duration: 6s
clients: [{ pod: app=web, label: { en: Customers, zh-cn: 顾客 } }]
settings:
  - name: policy
    label: { en: Restart it, zh-cn: 自动重启 }
    object: Pod/web
    field: spec.restartPolicy
    options:
      - { label: { en: Never, zh-cn: 从不 }, value: Never }
      - { label: { en: Always, zh-cn: 总是 }, value: Always }
    restart: true
    press: crash
buttons:
  - name: crash
    label: { en: Crash the container, zh-cn: 让容器崩溃 }
    steps: [crash: web]
    restart: true
counters:
  - { measure: failed, label: { en: failed requests, zh-cn: 个请求失败 }, badIf: ">0" }
show:
  timeline: false
  pods: [restarts]
  nodeLabel: { en: Your machine, zh-cn: 你的机器 }
  actors: [{ name: kubelet, when: { policy: Always } }]
  code: false
narration:
  - when: { crash: 0 }
    text:
      en: The shop is open, and every request gets an answer.
      zh-cn: 茶店正在营业，每个请求都有响应。
  - when: { policy: Never }
    text:
      en: The container has crashed, and nothing restarts it. Every request fails.
      zh-cn: 容器崩溃了，没有谁来重启它。所有请求都会失败。
  - text:
      en: The container crashes and is started again. Only the requests in between fail.
      zh-cn: 容器崩溃后被重新启动，只有这期间的请求会失败。
claims:
  - says: Every request after the crash fails
    steps:
      - press: crash
      - finish
      - expect: { served: 0, restarts: 0 }
  - says: it is back in a moment
    steps:
      - choose: { policy: Always }
      - finish
      - expect: { restarts: 1, client.failing: 0, failed: ">0", downtime: "<3" }
---
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec:
  containers: [{ name: web, image: "nginx:1.27" }]
