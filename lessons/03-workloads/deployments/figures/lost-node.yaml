apiVersion: kubefold/v1
kind: Figure
title: { en: A node goes silent, zh-cn: 节点失去响应 }
cluster:
  nodes: 3
  images: [{ match: "example.com/shop:*", startup: 3s }]
warmUp: 6s
duration: 7m
speed: 15
clients: [{ label: { en: Customers, zh-cn: 顾客 }, service: web }]
buttons:
  - name: power
    label: { en: Power off node-1, zh-cn: 关闭 node-1 }
    steps: [powerOff: node-1]
    restart: true
    undo: { label: { en: Power it on, zh-cn: 重新开机 }, steps: [powerOn: all] }
show:
  timeline: false
  code: false
  records: [[deployments], [pods], [nodes]]
  actors: [node-controller, replicaset-controller]
  columns: 2
narration:
  - when: { after: start }
    text:
      en: Each node runs one replica.
      zh-cn: 每个节点运行一个副本。
  - when: { power: 0, placement: "0/*" }
    speed: 60
    text:
      en: The node is back, and stays empty. The scheduler only places new Pods.
      zh-cn: 节点恢复了，但仍然是空的。调度器只负责放置新的 Pod。
  - when: { power: 0 }
    speed: 60
    text:
      en: The node came back in time, so it keeps its Pod.
      zh-cn: 节点及时恢复，因此保留了它的 Pod。
  - when: { nodesNotReady: 0 }
    text:
      en: Nobody has noticed yet, so a third of the requests still go to the lost Pod.
      zh-cn: 还没有谁察觉，三分之一的请求仍被发往失联的 Pod。
  - when: { terminating: 0 }
    speed: 45
    text:
      en: The node gets no requests. It might return, so its Pod is not replaced yet.
      zh-cn: 节点不再收到请求。它有可能恢复，所以 Pod 暂不替换。
  - text:
      en: The evicted Pod is replaced. It stays Terminating until its kubelet confirms.
      zh-cn: 被驱逐的 Pod 已被替换。kubelet 确认之前，它一直显示正在终止。
claims:
  - says: After about 50 seconds
    steps:
      - press: power
      - until: { nodesNotReady: 1 }
      - expect: { elapsed: 40..60, failed: ">2" }
      - until: { terminating: 1 }
      - expect: { elapsed: 340..365 }
      - until: { ready: 3 }
      - acts: [hears nothing from node-1, marks it not ready, waits for the node, evicts (deletes), "had 2, wants 3"]
      - press: power
      - wait: 1m
      - expect: { placement: "0/*", terminating: 0, ready: 3 }
  - says: it keeps its Pod
    steps: [press: power, wait: 20s, press: power, wait: 1m, expect: { placement: 1/1/1, ready: 3 }]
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
