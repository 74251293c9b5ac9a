apiVersion: kubefold/v1
kind: Figure
title: { en: What fits on a node, zh-cn: 一个节点能容纳多少 }
cluster:
  nodes: [{ cpu: 2 }]
settings:
  - name: request
    label: { en: CPU for each Pod, zh-cn: 每个 Pod 的 CPU }
    object: Deployment/web
    field: spec.template.spec.containers[0].resources.requests.cpu
    options: [100m, 250m, 400m, 500m, 800m, 1000m, 2000m]
    slider: true
    restart: true
show:
  actors: [scheduler]
  pods: ["path:spec.containers[0].resources.requests.cpu"]
  nodes: [cpu]
  pending: true
  columns: 4
  code: false
narration:
  - when: { pending: 0 }
    text:
      en: All four Pods fit, and the node has CPU left to reserve.
      zh-cn: 四个 Pod 都放得下，节点还有可预留的 CPU。
  - when: { ready: 0 }
    text:
      en: Not even one Pod fits, because the cluster's own Pods have reserved part of the node.
      zh-cn: 一个 Pod 也放不下，因为集群自身的 Pod 已经预留了节点的一部分。
  - text:
      en: The node is almost idle, but too little of its CPU is unreserved for another Pod.
      zh-cn: 节点几乎空闲，但尚未预留的 CPU 已不够再放一个 Pod。
claims:
  - says: At 400m, all four fit
    steps: [choose: { request: 400m }, expect: { ready: 4 }]
  - says: At 500m, the fourth stays Pending
    steps: [choose: { request: 500m }, expect: { ready: 3, pending: 1, event: "*Insufficient cpu*" }, acts: [too little CPU left]]
  - says: Not even one Pod fits
    steps: [choose: { request: 2000m }, expect: { pending: 4 }]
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
