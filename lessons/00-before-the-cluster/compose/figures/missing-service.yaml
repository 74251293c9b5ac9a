apiVersion: kubefold/v1
kind: Figure
title: { en: Calling db by name, zh-cn: 按名称访问 db }
file: db.yaml
cluster:
  images: [{ match: "example.com/db:*", listens: [3306] }]
clients: [{ label: web, service: db, port: 3306, show: address }]
settings:
  - name: objects
    label: { en: Objects for db, zh-cn: db 的对象 }
    object: Service/db
    options:
      - label: { en: Deployment only, zh-cn: 只有 Deployment }
      - { label: { en: With a Service, zh-cn: 加上 Service }, value: true }
counters:
  - { measure: failed, label: { en: failed requests, zh-cn: 个请求失败 }, badIf: ">0" }
show:
  actors:
    - { name: kube-proxy, label: { en: "The node's proxy", zh-cn: 节点上的代理 }, when: { objects: With a Service } }
  code: false
narration:
  - when: { objects: Deployment only }
    text:
      en: The Pod is ready, but the name `db` leads nowhere.
      zh-cn: Pod 已经就绪，但 `db` 这个名称不指向任何地方。
  - text:
      en: The name `db` leads to the Service, which needs about a second to start forwarding to the Pod.
      zh-cn: 名称 `db` 指向 Service，它大约一秒后开始把请求转发给 Pod。
claims:
  - says: no client could call it by name
    steps:
      - wait: 2s
      - expect: { ready: 1, endpoints: 0, served: 0 }
      - choose: { objects: With a Service }
      - wait: 2s
      - expect: { endpoints: 1, client.failing: 0 }
      - choose: { objects: Deployment only }
      - wait: 2s
      - expect: { endpoints: 0, client.failing: 1 }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: db }
spec:
  replicas: 1
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      containers: [{ name: db, image: "example.com/db:1" }]
---
apiVersion: v1
kind: Service
metadata: { name: db }
spec:
  selector: { app: db }
  ports: [{ port: 3306 }]
