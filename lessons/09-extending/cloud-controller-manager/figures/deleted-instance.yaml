apiVersion: kubefold/v1
kind: Figure
title: { en: A machine that will not come back, zh-cn: 一台不会再回来的机器 }
cluster: { preset: cloud, addOns: [cloud-controller-manager] }
duration: 7m
speed: 30
clients:
  - { label: { en: Customers, zh-cn: 顾客 }, service: web }
settings:
  - name: ccm
    label: CCM
    restart: true
    options:
      - label: { en: Stopped, zh-cn: 已停止 }
        steps: [kubectl scale deployment cloud-controller-manager -n kube-system --replicas=0, sleep 5]
      - label: { en: Running, zh-cn: 运行中 }
buttons:
  - name: delete
    label: { en: Delete the instance, zh-cn: 删除实例 }
    steps: [cloud delete $NODE]
    restart: true
readings:
  nodeObjects: { resource: nodes }
show:
  timeline: false
  code: false
  records: [[pods], [nodes]]
  actors:
    - node-controller
    - { name: cloud-controller-manager, label: CCM, downIf: { ccm: Stopped } }
    - { name: pod-garbage-collector, acts: [evict] }
  columns: 1
narration:
  - when: { client.failing: 0, nodeObjects: 2 }
    text:
      en: The Node has been deleted, and the Pod runs on another one.
      zh-cn: Node 已被删除，Pod 换到了另一个节点上。
  - when: { client.failing: 0, nodesNotReady: 1 }
    text:
      en: The Pod was replaced at last. The Node is still listed.
      zh-cn: Pod 总算被重建了，那个 Node 却还留在列表里。
  - when: { nodeObjects: 2 }
    text:
      en: The cloud says that the instance is gone, so the CCM has deleted its Node.
      zh-cn: 云平台说实例已不存在，于是 CCM 删除了对应的 Node。
  - when: { after: delete }
    text:
      en: The node is silent. As far as Kubernetes knows, it may come back.
      zh-cn: 节点没了音讯。在 Kubernetes 看来，它也许还会回来。
  - text:
      en: The shop has one Pod, on one of three instances.
      zh-cn: 茶店只有一个 Pod，运行在三个实例中的一个上。
claims:
  - says: the shop is shut for more than five minutes
    steps: [press: delete, finish, expect: { downtime: ">300", nodeObjects: 3, client.failing: 0 }]
  - says: the shop is back in less than half the time
    steps: [choose: { ccm: Running }, press: delete, finish, expect: { downtime: 30..160, nodeObjects: 2, client.failing: 0 }, acts: [the instance is gone, its node is gone]]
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
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
