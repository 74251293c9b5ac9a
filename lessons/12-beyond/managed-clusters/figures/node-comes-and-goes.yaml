# A figure's cluster has no Cluster Autoscaler, so the buttons act out what it does.
apiVersion: kubefold/v1
kind: Figure
title: { en: A node comes and goes, zh-cn: 节点的增加与移除 }
cluster: { nodes: 1 }
speed: 2
buttons:
  - name: sale
    label: { en: Start the sale, zh-cn: 开始促销 }
    steps: [kubectl scale deployment web --replicas=4]
    waitFor: { sale: 0 }
  - name: boot
    label: { en: Wait, zh-cn: 等待新节点 }
    waitFor: { pending: 2 }
    steps: [addNode: node-2]
  - name: end
    label: { en: End the sale, zh-cn: 结束促销 }
    waitFor: { ready: 4 }
    steps:
      - >-
        kubectl scale deployment web --replicas=2 && sleep 10 &&
        kubectl drain node-2 --ignore-daemonsets && kubectl delete node node-2
readings:
  rented: { resource: nodes }
show:
  actors: [scheduler]
  only: app=web
  nodes: [cpu]
  rows: 1
  columns: 2
  pending: true
  code: false
  nodeNotes:
    - { pods: 0, text: { en: $100 a month, zh-cn: 每月 100 美元 } }
    - { pods: 1, text: { en: $100 a month, zh-cn: 每月 100 美元 } }
    - { pods: 2, text: { en: $100 a month, zh-cn: 每月 100 美元 } }
narration:
  - when: { after: end, rented: 2 }
    text: { en: "node-2 is no longer needed. The autoscaler waits, in case that changes.", zh-cn: node-2 用不着了。Cluster Autoscaler 先等一等，以防情况有变。 }
  - when: { after: end }
    text: { en: The autoscaler has removed node-2. You pay $100 a month again., zh-cn: Cluster Autoscaler 移除了 node-2，费用回到每月 100 美元。 }
  - when: { after: sale }
    text: { en: "Two Pods fit nowhere, so the autoscaler asks for a node.", zh-cn: 有两个 Pod 放不下，于是 Cluster Autoscaler 申请一个节点。 }
  - when: { after: boot }
    text: { en: node-2 has joined for the new Pods. You now pay $200 a month., zh-cn: node-2 加入集群，接收新的 Pod。现在每月要付 200 美元。 }
  - text: { en: Two web servers fill one node. You pay $100 a month., zh-cn: 两个 Web 服务器占满了一个节点，每月 100 美元。 }
claims:
  - says: Two new Pods waited until `node-2` joined
    steps:
      - expect: { ready: 2, rented: 1 }
      - press: sale
      - until: { pending: 2, rented: 1 }
      - press: boot
      - until: { ready: 4, rented: 2 }
      - acts: [too little CPU left, chooses node-2]
      - press: end
      - until: { placement: 2/0 }
      - until: { rented: 1 }
      - wait: 30s
      - expect: { ready: 2, rented: 1, placement: "2" }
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
      containers: [{ name: web, image: "nginx:1.27", resources: { requests: { cpu: 800m } } }]
