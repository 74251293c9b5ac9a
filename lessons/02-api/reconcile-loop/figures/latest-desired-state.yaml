apiVersion: kubefold/v1
kind: Figure
title: { en: Changing your mind, zh-cn: 改变主意 }
file: web.yaml
duration: 24s
speed: 2
settings:
  - name: replicas
    label: { en: Replicas, zh-cn: 副本数 }
    object: Deployment/web
    field: spec.replicas
    options: [1, 2, 3, 4, 5]
    initial: 3
    slider: true
  - name: controller
    label: { en: Controller, zh-cn: 控制器 }
    options:
      - { label: { en: Running, zh-cn: 运行 }, steps: [start: replicaset-controller] }
      - { label: { en: Stopped, zh-cn: 停止 }, steps: [stop: replicaset-controller] }
    initial: Stopped
readings:
  desired: { resource: deployments.apps, name: web, path: spec.replicas }
show:
  records: [[deployments]]
  actors: [replicaset-controller]
  columns: 5
  code: false
narration:
  - when: { controller: Stopped }
    text:
      en: "The API server stores each new number in place of the last, but the Pods stay as they are."
      zh-cn: API 服务器用每个新数字替换上一个，但 Pod 保持不变。
  - text:
      en: The controller reads the latest number, and goes straight there.
      zh-cn: 控制器读取最新的数字，直接调整到位。
claims:
  - says: The fourth and fifth Pods are never created
    steps:
      - choose: { replicas: 5 }
      - wait: 5s
      - expect: { desired: 5, pods: 3 }
      - choose: { replicas: 1 }
      - wait: 5s
      - choose: { controller: Running }
      - wait: 6s
      - expect: { pods: 1, mostPods: 3 }
      - acts: ["had 3, wants 1: deletes web * and web"]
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
