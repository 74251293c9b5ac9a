apiVersion: kubefold/v1
kind: Figure
title: { en: How long the kubelet waits, zh-cn: kubelet 会等多久 }
cluster:
  images: [{ match: "example.com/shop:*", onSigterm: { exitAfter: 6s } }]
duration: 10s
speed: 1.5
clients: [{ label: { en: Customers, zh-cn: 顾客 }, service: web, takes: 5s }]
settings:
  - name: grace
    label: { en: Grace period in seconds, zh-cn: 宽限期（秒） }
    object: Deployment/web
    field: spec.template.spec.terminationGracePeriodSeconds
    options: [2, 3, 10, 30]
    initial: 30
    slider: true
    restart: true
    press: remove
buttons:
  - name: remove
    label: { en: Remove a Pod, zh-cn: 移除一个 Pod }
    steps: [kubectl scale deployment web --replicas=1]
    restart: true
counters:
  - { measure: failed, label: { en: failed requests, zh-cn: 个请求失败 }, badIf: ">0" }
show:
  timeline: false
  actors: [kubelet]
  pods: [open]
  columns: 2
narration:
  - when: { after: start }
    text:
      en: Each request takes five seconds, so both Pods are always in the middle of some.
      zh-cn: 每个请求需要五秒，所以两个 Pod 上总有请求正在处理。
  - when: { failed: ">0" }
    text:
      en: Time is up. The kubelet has killed the server, and its remaining requests have failed.
      zh-cn: 时间到了。kubelet 强制终止了服务器，剩余的请求全部失败。
  - when: { terminating: 1 }
    text:
      en: The kubelet has sent SIGTERM, and waits for the server to exit.
      zh-cn: kubelet 已发送 SIGTERM，正在等待服务器退出。
  - text:
      en: The server finished in time, so the kubelet did not wait any longer.
      zh-cn: 服务器按时处理完毕，kubelet 也就不再等待。
claims:
  - says: its remaining requests have failed
    steps:
      - choose: { grace: 2 }
      - finish
      - expect: { failed: ">2" }
      - acts: [SIGTERM, SIGKILL]
      - choose: { grace: 3 }
      - finish
      - expect: { failed: ">0" }
  - says: the kubelet did not wait any longer
    steps: [press: remove, until: { terminating: 0 }, expect: { failed: 0, elapsed: 5..9 }, acts: [SIGTERM, SIGKILL in 25 s]]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: example.com/shop:graceful
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
