apiVersion: kubefold/v1
kind: Figure
title: { en: An order in a container, zh-cn: 容器里的订单 }
duration: 3s
prepare:
  - kubectl exec $POD -- sh -c 'echo order 42 > /usr/share/nginx/html/order'
clients:
  - { label: { en: Customer, zh-cn: 顾客 }, pod: app=web, path: /order, show: response }
buttons:
  - name: crash
    label: { en: Crash the container, zh-cn: 让容器崩溃 }
    steps: [crash: $POD]
    restart: true
show: { actors: [kubelet], timeline: false, pods: [restarts, "file:/usr/share/nginx/html/order"] }
narration:
  - when: { after: start }
    text:
      en: The order is a file in the container, and the customer can read it.
      zh-cn: 订单是容器里的一个文件，顾客可以读到它。
  - when: { client.response: HTTP 404 }
    text:
      en: The shop is running again, in a new container. The order is gone.
      zh-cn: 茶店在新容器中恢复了运行，订单却不见了。
  - text:
      en: The container has crashed. The kubelet starts a new one from the image.
      zh-cn: 容器崩溃了。kubelet 根据镜像启动一个新容器。
    speed: 0.4
claims:
  - says: The order is gone
    steps:
      - expect: { client.response: order 42 }
      - press: crash
      - finish
      - expect: { client.response: HTTP 404, restarts: 1, ready: 1 }
      - acts: [has crashed, restarts web A]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: nginx:1.27
