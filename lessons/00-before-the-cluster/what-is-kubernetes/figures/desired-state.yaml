apiVersion: kubefold/v1
kind: Figure
title: { en: Three Pods and a power cut, zh-cn: 三个 Pod 遇上断电 }
cluster: { nodes: 2 }
clients: [{ service: web, label: { en: Customers, zh-cn: 顾客 } }]
buttons:
  - name: power
    label: { en: Cut the power, zh-cn: 切断电源 }
    steps: [powerOff: $NODE]
    undo:
      label: { en: Restore the power, zh-cn: 恢复供电 }
      steps: [powerOn: all]
counters:
  - { measure: failed, label: { en: failed requests, zh-cn: 个请求失败 }, badIf: ">0" }
show:
  records: [[deployments], [pods], [nodes]]
  actors:
    - node-controller
    - { name: replicaset-controller, label: { en: Controller, zh-cn: 控制器 } }
  columns: 3
narration:
  - when: { podsLost: ">0", nodesNotReady: 0 }
    speed: 6
    text:
      en: Kubernetes has not noticed yet, so it still sends requests to the dead Pods.
      zh-cn: Kubernetes 还没有察觉，所以仍在把请求发给已经停止的 Pod。
  - when: { podsLost: ">0" }
    speed: 40
    text:
      en: The silent node gets no more requests. It has five minutes to come back.
      zh-cn: 失联的节点不再收到请求。Kubernetes 会再等它五分钟。
  - when: { nodesLost: 0, nodesNotReady: ">0" }
    speed: 5
    text:
      en: The node is booting. Pods that run elsewhere will not move back.
      zh-cn: 节点正在启动。已在别处运行的 Pod 不会迁回来。
  - when: { nodesLost: 1 }
    text:
      en: Kubernetes has given up on the lost Pods, and the controller replaces them.
      zh-cn: Kubernetes 放弃了失联的 Pod，控制器随即补上新的。
  - text:
      en: Both nodes have power, and the Service spreads requests over the ready Pods.
      zh-cn: 两个节点都有电，Service 把请求分发给就绪的 Pod。
claims:
  - says: it takes about 50 seconds of silence as proof
    steps:
      - press: power
      - until: { nodesNotReady: 1 }
      - expect: { elapsed: 40..60, failed: ">5", served: ">0" }
  - says: After about six minutes
    steps:
      - press: power
      - until: { podsLost: 0, ready: 3 }
      - expect: { elapsed: 330..380, served: ">failed", client.failing: 0 }
      - press: power
      - until: { terminating: 0, nodesNotReady: 0, ready: 3 }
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
      containers: [{ name: web, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
