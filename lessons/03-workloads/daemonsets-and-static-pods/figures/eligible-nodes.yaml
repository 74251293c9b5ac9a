apiVersion: kubefold/v1
kind: Figure
title: { en: Which nodes count?, zh-cn: 哪些节点算数？ }
cluster:
  nodes: [{ labels: { disk: ssd } }, { labels: { disk: hdd } }, { labels: { disk: ssd } }]
  images: [{ match: "example.com/agent:*", startup: 1s }]
  setup: ["kubectl taint node node-3 node-role.kubernetes.io/control-plane:NoSchedule"]
warmUp: 5s
duration: 16s
speed: 3
settings:
  - name: toleration
    label: { en: The taint of node-3, zh-cn: node-3 的污点 }
    object: DaemonSet/agent
    field: spec.template.spec.tolerations
    options:
      - label: { en: Not tolerated, zh-cn: 不容忍 }
      - label: { en: Tolerated, zh-cn: 容忍 }
        value: [{ key: node-role.kubernetes.io/control-plane, operator: Exists }]
  - name: selector
    label: { en: Nodes, zh-cn: 节点 }
    object: DaemonSet/agent
    field: spec.template.spec.nodeSelector
    options:
      - label: { en: All, zh-cn: 全部 }
      - { label: disk=ssd, value: { disk: ssd } }
readings:
  desired: { resource: daemonsets.apps, name: agent, path: status.desiredNumberScheduled }
show:
  records: [[daemonsets]]
  actors: [daemonset-controller]
  nodes: [label:disk, taints]
  rows: 2
  columns: 1
  nodeNotes:
    - { pods: 0, node: node-2, text: { en: not selected, zh-cn: 未被选中 } }
    - { pods: 0, node: node-3, bad: true, text: { en: taint not tolerated, zh-cn: 污点未被容忍 } }
narration:
  - when: { ready: <desired }
    text:
      en: The Pod template has changed, so the agents are replaced one node at a time.
      zh-cn: Pod 模板变了，所以代理会逐个节点地被替换。
  - when: { selector: disk=ssd, toleration: Not tolerated }
    text:
      en: "`node-2` lacks the label, and `node-3` has the taint. Only one node is eligible."
      zh-cn: "`node-2` 缺少该标签，`node-3` 带有污点，只有一个节点符合条件。"
  - when: { selector: disk=ssd }
    text:
      en: A node must also have the label, so `node-2` gets no agent.
      zh-cn: 节点还必须带有该标签，因此 `node-2` 上没有代理。
  - when: { toleration: Not tolerated }
    text:
      en: The DaemonSet does not count `node-3`, and reports that nothing is missing.
      zh-cn: DaemonSet 没有把 `node-3` 计算在内，并报告一切齐全。
  - text:
      en: All three nodes are eligible.
      zh-cn: 三个节点都符合条件。
claims:
  - says: reports that nothing is missing
    steps:
      - expect: { desired: 2, ready: 2, placement: 1/1/0 }
      - choose: { toleration: Tolerated }
      - finish
      - expect: { desired: 3, placement: 1/1/1 }
      - acts: [creates agent C]
  - says: "`node-2` gets no agent"
    steps: [choose: { toleration: Tolerated }, choose: { selector: disk=ssd }, finish, expect: { desired: 2, placement: 1/0/1 }]
  - says: Only one node is eligible
    steps: [choose: { selector: disk=ssd }, finish, expect: { desired: 1, placement: 1/0/0 }]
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
