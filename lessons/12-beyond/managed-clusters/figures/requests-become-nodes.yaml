apiVersion: kubefold/v1
kind: Figure
title: { en: Requests become nodes, zh-cn: 资源请求变成节点 }
cluster:
  nodes: 1
  images: [{ match: "ghcr.io/acme/shop:*", cpu: 100m }]
settings:
  - name: request
    label: { en: CPU request, zh-cn: CPU 请求 }
    object: Deployment/web
    field: spec.template.spec.containers[0].resources.requests.cpu
    restart: true
    options: [800m, 200m]
buttons:
  - { name: rent, label: { en: Rent a second node, zh-cn: 租第二个节点 }, steps: [addNode: node-2] }
readings:
  rented: { resource: nodes }
counters:
  - { measure: utilization, unit: "%", label: { en: of the requested CPU is used, zh-cn: 请求的 CPU 中实际用到的比例 } }
show:
  actors: [scheduler]
  only: app=web
  pods: [cpu]
  nodes: [cpu]
  rows: 2
  columns: 2
  pending: true
  code: false
  nodeNotes:
    - { pods: 0, text: { en: $100 a month, zh-cn: 每月 100 美元 } }
    - { pods: 1, text: { en: $100 a month, zh-cn: 每月 100 美元 } }
    - { pods: 2, text: { en: $100 a month, zh-cn: 每月 100 美元 } }
    - { pods: 3, text: { en: $100 a month, zh-cn: 每月 100 美元 } }
    - { pods: 4, text: { en: $100 a month, zh-cn: 每月 100 美元 } }
narration:
  - when: { rented: 1, pending: 2 }
    text: { en: "Each Pod uses 100m but reserves 800m, so two do not fit.", zh-cn: 每个 Pod 只用 100m，却预留了 800m，所以有两个放不下。 }
  - when: { ready: <4 }
    speed: 3
    text: { en: The Pods are starting., zh-cn: Pod 正在启动。 }
  - when: { rented: 1 }
    text: { en: "Each Pod still uses 100m, and all four fit for $100 a month.", zh-cn: 每个 Pod 仍然只用 100m，四个都放得下，每月 100 美元。 }
  - text: { en: "Four Pods use 100m each, and you pay $200 a month.", zh-cn: 四个 Pod 各用 100m，你每月要付 200 美元。 }
claims:
  - says: the other two start, and the bill doubles
    steps:
      - expect: { ready: 2, pending: 2, rented: 1 }
      - press: rent
      - until: { ready: 4 }
      - expect: { placement: 2/2, rented: 2 }
      - acts: [too little CPU left, chooses node-2]
      - until: { utilization: 12..13 }
      - choose: { request: 200m }
      - until: { ready: 4 }
      - until: { rented: 1, utilization: 50 }
      - choose: { request: 800m }
      - until: { pending: 2, rented: 1 }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 4
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - { name: web, image: "ghcr.io/acme/shop:1", resources: { requests: { cpu: 800m } } }
