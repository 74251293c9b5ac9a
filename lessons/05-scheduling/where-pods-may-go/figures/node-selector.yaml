apiVersion: kubefold/v1
kind: Figure
title: { en: A slow disk and a fast one, zh-cn: 一块慢磁盘，一块快磁盘 }
cluster:
  nodes: [labels: { disk: hdd }, labels: { disk: ssd }]
warmUp: 10s
file: search.yaml
settings:
  - name: disk
    label: { en: Required disk, zh-cn: 要求的磁盘 }
    object: Deployment/search
    field: spec.template.spec.nodeSelector
    options:
      - label: { en: Any, zh-cn: 不限 }
      - { label: ssd, value: { disk: ssd } }
      - { label: nvme, value: { disk: nvme } }
    restart: true
readings:
  slow: { where: { spec.nodeName: node-1 } }
show: { nodes: ["label:disk"], pending: true, columns: 2 }
narration:
  - when: { disk: Any }
    text:
      en: Both nodes have room, so one Pod lands on the slow disk.
      zh-cn: 两个节点都有空余，于是一个 Pod 落在了慢磁盘上。
  - when: { disk: ssd }
    text:
      en: Only `node-2` has the label `disk=ssd`, so both Pods run there.
      zh-cn: 只有 `node-2` 带有 `disk=ssd` 标签，两个 Pod 都运行在它上面。
  - text:
      en: No node has the label `disk=nvme`, so both Pods wait.
      zh-cn: 没有节点带有 `disk=nvme` 标签，两个 Pod 都只能等待。
claims:
  - says: one Pod lands on the slow disk
    steps:
      - expect: { slow: 1, ready: 2 }
  - says: both Pods run there
    steps:
      - choose: { disk: ssd }
      - expect: { placement: 0/2, ready: 2 }
  - says: both Pods wait
    steps:
      - choose: { disk: nvme }
      - expect: { pending: 2 }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: search }
spec:
  replicas: 2
  selector: { matchLabels: { app: search } }
  template:
    metadata: { labels: { app: search } }
    spec:
      containers:
        - name: search
          image: nginx:1.27
