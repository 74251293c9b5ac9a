apiVersion: kubefold/v1
kind: Figure
title: { en: Keep the GPU node for GPU work, zh-cn: 把 GPU 节点留给需要 GPU 的 Pod }
cluster:
  nodes: 2
  setup:
    - >-
      kubectl patch node node-2 --subresource=status -p '{"status":{"capacity":{"nvidia.com/gpu":"1"}}}'
warmUp: 20s
settings:
  - name: taint
    label: { en: GPU node, zh-cn: GPU 节点 }
    restart: true
    options:
      - label: { en: Open to all, zh-cn: 对所有 Pod 开放 }
        steps: [kubectl scale deployment web --replicas=3]
      - label: { en: Tainted, zh-cn: 带污点 }
        steps: ["kubectl taint node node-2 nvidia.com/gpu=present:NoSchedule", kubectl scale deployment web --replicas=3]
buttons:
  - name: stop
    label: { en: Stop the recommender, zh-cn: 停止推荐服务 }
    steps: [kubectl scale deployment recommender --replicas=0]
readings:
  recommenders: { resource: pods, labels: { app: recommender } }
  onGpuNode: { resource: pods, where: { spec.nodeName: node-2 } }
show:
  actors: [scheduler]
  nodes: [taints]
  colorBy: "label:app"
  rows: 3
  columns: 1
  code: false
  nodeNotes:
    - { pods: 0, node: node-2, text: { en: "1 GPU, $1,000 a month", zh-cn: "1 块 GPU，每月 1,000 美元" } }
    - { pods: 1, node: node-2, text: { en: "1 GPU, $1,000 a month", zh-cn: "1 块 GPU，每月 1,000 美元" } }
    - { pods: 2, node: node-2, text: { en: "1 GPU, $1,000 a month", zh-cn: "1 块 GPU，每月 1,000 美元" } }
    - { pods: 3, node: node-2, text: { en: "1 GPU, $1,000 a month", zh-cn: "1 块 GPU，每月 1,000 美元" } }
    - { pods: 0, node: node-1, text: { en: "No GPU, $100 a month", zh-cn: 无 GPU，每月 100 美元 } }
    - { pods: 1, node: node-1, text: { en: "No GPU, $100 a month", zh-cn: 无 GPU，每月 100 美元 } }
    - { pods: 2, node: node-1, text: { en: "No GPU, $100 a month", zh-cn: 无 GPU，每月 100 美元 } }
    - { pods: 3, node: node-1, text: { en: "No GPU, $100 a month", zh-cn: 无 GPU，每月 100 美元 } }
narration:
  - when: { onGpuNode: 0 }
    text: { en: "The GPU node is empty, so it can go at no risk to the shop.", zh-cn: GPU 节点空了，移除它不会影响茶店。 }
  - when: { recommenders: 0 }
    text: { en: "Nothing uses the GPU, but the shop still runs on its node.", zh-cn: 没有 Pod 在用 GPU，茶店却还运行在这个节点上。 }
  - when: { taint: Tainted }
    text: { en: Only the recommender tolerates the taint of node-2., zh-cn: 只有推荐服务容忍 node-2 的污点。 }
  - text: { en: "node-2 has the GPU, and the scheduler puts any Pod there.", zh-cn: GPU 在 node-2 上，而调度器什么 Pod 都往那里放。 }
claims:
  - says: The web servers spread over both nodes
    steps:
      - until: { ready: 4 }
      - expect: { onGpuNode: ">1" }
      - press: stop
      - until: { recommenders: 0 }
      - expect: { onGpuNode: 1 }
  - says: stopping the recommender leaves the GPU node empty
    steps:
      - choose: { taint: Tainted }
      - until: { ready: 4 }
      - expect: { placement: 3/1 }
      - acts: [chooses node-1 for 3 Pods]
      - press: stop
      - until: { onGpuNode: 0 }
      - choose: { taint: Open to all }
      - until: { onGpuNode: ">1" }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 0
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers: [{ name: web, image: "nginx:1.27", resources: { requests: { cpu: 200m } } }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: recommender }
spec:
  selector: { matchLabels: { app: recommender } }
  template:
    metadata: { labels: { app: recommender } }
    spec:
      tolerations: [{ key: nvidia.com/gpu, operator: Exists, effect: NoSchedule }]
      containers: [{ name: recommender, image: "nginx:1.27", resources: { limits: { nvidia.com/gpu: 1 } } }]
