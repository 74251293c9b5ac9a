apiVersion: kubefold/v1
kind: Figure
title: { en: Keeping count, zh-cn: 清点数目 }
cluster: { nodes: 2 }
settings:
  - name: replicas
    label: { en: Replicas, zh-cn: 副本数 }
    object: Deployment/web
    field: spec.replicas
    options: [1, 2, 3, 4]
    initial: 3
    slider: true
buttons:
  - name: delete
    label: { en: Delete a Pod, zh-cn: 删除一个 Pod }
    steps: [kubectl delete pod $POD]
show:
  records: [[deployments]]
  actors:
    - { name: replicaset-controller, label: { en: Controller, zh-cn: 控制器 } }
  columns: 2
  code: false
narration:
  - when: { ready: <replicas }
    text:
      en: Fewer Pods are running than you asked for, so new ones are starting.
      zh-cn: 运行中的 Pod 比你要求的少，新的正在启动。
  - text:
      en: As many Pods are running as you asked for. The program keeps counting.
      zh-cn: 运行中的 Pod 与你要求的一样多。程序仍在不停地清点。
claims:
  - says: creates or deletes Pods until the count matches
    steps:
      - choose: { replicas: 4 }
      - until: { ready: 4 }
      - choose: { replicas: 1 }
      - wait: 3s
      - expect: { pods: 1, ready: 1 }
  - says: a new one took its place
    steps: [press: delete, wait: 5s, expect: { pods: 3, ready: 3, terminating: 0 }]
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
      containers: [{ name: web, image: "nginx:1.27" }]
