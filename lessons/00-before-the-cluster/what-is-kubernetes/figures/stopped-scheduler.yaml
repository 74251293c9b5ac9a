apiVersion: kubefold/v1
kind: Figure
title: { en: Choosing a node, zh-cn: 选择节点 }
cluster: { nodes: 2 }
settings:
  - name: replicas
    label: { en: Replicas, zh-cn: 副本数 }
    object: Deployment/web
    field: spec.replicas
    options: [1, 2, 3, 4]
    initial: 1
    slider: true
  - name: scheduler
    label: { en: Scheduler, zh-cn: 调度器 }
    options:
      - { label: { en: Stopped, zh-cn: 停止 }, steps: [stop: kube-scheduler] }
      - { label: { en: Running, zh-cn: 运行 }, steps: [start: kube-scheduler] }
show:
  records: [[deployments]]
  actors:
    - { name: replicaset-controller, label: { en: Controller, zh-cn: 控制器 } }
    - scheduler
    - kubelet
  pending: true
  columns: 2
  code: false
narration:
  - when: { scheduler: Stopped, pending: ">0" }
    text:
      en: The controller has done its part, but no kubelet starts a Pod that has no node.
      zh-cn: 控制器已经做完了自己的事，但没有节点的 Pod 不会被任何 kubelet 启动。
  - when: { scheduler: Stopped }
    text:
      en: The scheduler is stopped. A Pod that already has a node does not need it.
      zh-cn: 调度器已停止。已经有节点的 Pod 不需要它。
  - text:
      en: The scheduler gives each new Pod a node, and that node's kubelet starts it.
      zh-cn: 调度器为每个新 Pod 分配节点，再由该节点的 kubelet 启动它。
claims:
  - says: The new Pods wait until the scheduler is back
    steps:
      - choose: { replicas: 4 }
      - wait: 10s
      - expect: { pending: 3, ready: 1 }
      - choose: { scheduler: Running }
      - wait: 4s
      - expect: { ready: 4, placement: 2/2 }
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
