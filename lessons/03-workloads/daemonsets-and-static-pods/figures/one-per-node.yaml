apiVersion: kubefold/v1
kind: Figure
title: { en: An agent for every node, zh-cn: 每个节点一个代理 }
cluster:
  nodes: 3
  images: [{ match: "example.com/agent:*", startup: 1s }]
warmUp: 5s
duration: 12s
speed: 2
settings:
  - name: workload
    label: { en: Run the agent as, zh-cn: 运行代理的方式 }
    options:
      - { label: { en: Three replicas, zh-cn: 三个副本 }, object: Deployment/agent }
      - { label: { en: One per node, zh-cn: 每个节点一个 }, object: DaemonSet/agent }
    restart: true
buttons:
  - name: add
    label: { en: Grow to 4 nodes, zh-cn: 增加到 4 个节点 }
    steps: [addNode: node-4]
    restart: true
  - name: remove
    label: { en: Shrink to 2 nodes, zh-cn: 减少到 2 个节点 }
    steps:
      - for node in node-4 node-3; do kubectl drain $node --ignore-daemonsets && poweroff $node && kubectl delete node $node; done
show:
  actors:
    - { name: replicaset-controller, when: { workload: Three replicas } }
    - { name: daemonset-controller, when: { workload: One per node } }
  rows: 2
  columns: 1
  code: false
  nodeNotes:
    - { pods: 0, bad: true, text: { en: no agent, zh-cn: 没有代理 } }
    - { pods: 1, text: { en: logs sent, zh-cn: 日志已转发 } }
    - { pods: 2, bad: true, text: { en: logs sent twice, zh-cn: 日志重复转发 } }
narration:
  - when: { after: [start, workload] }
    text:
      en: There are three nodes, and each has one agent.
      zh-cn: 共有三个节点，每个节点上有一个代理。
  - when: { workload: Three replicas, after: add }
    text:
      en: The Deployment has its three Pods, so the new node gets none. Its logs are not collected.
      zh-cn: Deployment 已经有三个 Pod，所以新节点一个也分不到，它的日志不会被采集。
  - when: { workload: Three replicas }
    text:
      en: The Deployment replaces the Pod, so one node has two agents, and ships each line twice.
      zh-cn: Deployment 补上了这个 Pod，于是一个节点上有两个代理，每行日志都被转发两次。
  - when: { after: add }
    text:
      en: The new node gets its own agent.
      zh-cn: 新节点得到了自己的代理。
  - text:
      en: The agent leaves with its node, and is not replaced.
      zh-cn: 代理随节点一起离开，不会被重建。
claims:
  - says: the new node gets none
    steps:
      - expect: { placement: 1/1/1 }
      - press: add
      - finish
      - expect: { placement: 1/1/1/0 }
      - press: remove
      - finish
      - expect: { placement: [2/1, 1/2] }
      - acts: ["had 2, wants 3"]
  - says: The new node gets its own agent
    steps:
      - choose: { workload: One per node }
      - press: remove
      - finish
      - expect: { placement: 1/1 }
      - press: add
      - finish
      - expect: { placement: 1/1/1/1, ready: 4 }
      - acts: [creates agent D]
      - press: remove
      - finish
      - expect: { placement: 1/1 }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: agent }
spec:
  replicas: 3
  selector: { matchLabels: { app: agent } }
  template:
    metadata: { labels: { app: agent } }
    spec:
      containers: [{ name: agent, image: "example.com/agent:1" }]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: agent }
spec:
  selector: { matchLabels: { app: agent } }
  template:
    metadata: { labels: { app: agent } }
    spec:
      containers: [{ name: agent, image: "example.com/agent:1" }]
