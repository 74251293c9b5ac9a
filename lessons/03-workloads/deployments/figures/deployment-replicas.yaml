apiVersion: kubefold/v1
kind: Figure
title: { en: A number that is kept, zh-cn: 被维持的数量 }
cluster:
  images: [{ match: "example.com/shop:*", startup: 3s }]
warmUp: 6s
duration: 10s
clients: [{ label: { en: Customers, zh-cn: 顾客 }, service: web }]
settings:
  - name: replicas
    label: { en: Replicas, zh-cn: 副本数 }
    object: Deployment/web
    field: spec.replicas
    options: [1, 2, 3, 4]
    slider: true
buttons:
  - name: delete
    label: { en: Delete a Pod, zh-cn: 删除一个 Pod }
    steps: [kubectl delete pod $POD]
    onPods: true
counters:
  - { measure: failed, label: { en: failed requests, zh-cn: 个请求失败 }, badIf: ">0" }
show:
  timeline: false
  code: false
  records: [[deployments]]
  actors: [{ name: replicaset-controller, label: { en: Controller, zh-cn: 控制器 } }]
  columns: 5
narration:
  - when: { ready: 0 }
    text:
      en: A replacement exists at once, but the shop is closed until it has loaded.
      zh-cn: 替代的 Pod 立刻就出现了，但在它加载完毕之前，茶店无法访问。
  - when: { ready: <replicas }
    text:
      en: There were too few Pods, so new ones are starting. The others serve meanwhile.
      zh-cn: Pod 数量不足，新的 Pod 正在启动，其余的 Pod 继续提供服务。
  - text:
      en: As many Pods are ready as you asked for.
      zh-cn: 就绪的 Pod 数量与你要求的一致。
claims:
  - says: the shop is closed until it has loaded
    steps: [press: delete, finish, expect: { ready: 1, downtime: 1..5 }]
  - says: customers notice nothing
    steps: [choose: { replicas: 4 }, until: { ready: 4 }, wait: 2s, press: delete, finish, expect: { ready: 4, failed: 0 }]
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
          image: example.com/shop:1
          readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 }
          lifecycle: { preStop: { sleep: { seconds: 1 } } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
