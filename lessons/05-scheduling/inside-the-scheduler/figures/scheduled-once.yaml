apiVersion: kubefold/v1
kind: Figure
title: { en: A new node arrives, zh-cn: 新节点加入 }
cluster: { nodes: [cpu: 2] }
warmUp: 8s
duration: 6s
buttons:
  - name: add
    label: { en: Add a node, zh-cn: 添加节点 }
    steps: [addNode: node-2]
    restart: true
show: { actors: [scheduler], nodes: [cpu], columns: 3, pending: true }
narration:
  - when: { after: start }
    text:
      en: Three Pods fill the node, and the fourth waits.
      zh-cn: 三个 Pod 占满了节点，第四个只能等待。
  - text:
      en: The waiting Pod gets the new node. The other three stay where they are.
      zh-cn: 等待中的 Pod 被调度到新节点，其余三个留在原处。
claims:
  - says: The other three stay where they are
    steps:
      - expect: { pending: 1 }
      - press: add
      - finish
      - expect: { placement: 3/1, ready: 4 }
      - acts: [too little CPU left, chooses node-2 for web D]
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
        - name: web
          image: nginx:1.27
          resources: { requests: { cpu: 500m } }
