apiVersion: kubefold/v1
kind: Figure
title: { en: A zone loses power, zh-cn: 一个可用区断电 }
cluster:
  nodes:
    - { zone: zone-a, cpu: 16, memory: 32Gi }
    - { zone: zone-a, cpu: 16, memory: 32Gi }
    - { zone: zone-b, cpu: 2, memory: 4Gi }
warmUp: 10s
duration: 420s
speed: 35
clients: [{ service: web }]
settings:
  - name: spread
    label: { en: Placement, zh-cn: 分布方式 }
    object: Deployment/web
    field: spec.template.spec.topologySpreadConstraints
    options:
      - label: { en: Anywhere, zh-cn: 不限 }
      - label: { en: Across zones, zh-cn: 跨可用区 }
        value:
          - maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: DoNotSchedule
            labelSelector: { matchLabels: { app: web } }
    restart: true
    press: outage
buttons:
  - name: outage
    label: { en: Power off zone-a, zh-cn: 切断 zone-a 的电源 }
    steps: [powerOff: node-1, powerOff: node-2]
    restart: true
counters:
  - { measure: downtime, label: { en: with failing requests, zh-cn: 内有请求失败 }, unit: { en: s, zh-cn: 秒 }, badIf: ">0" }
show: { actors: [node-controller], timeline: false, nodes: [zone], columns: 2, code: false }
narration:
  - when: { nodesLost: 0 }
    text:
      en: The two Pods are on different nodes. Look at their zones.
      zh-cn: 两个 Pod 位于不同的节点。请留意它们所在的可用区。
  - when: { ready: 0 }
    text:
      en: Both Pods are lost. Every request fails until they are replaced.
      zh-cn: 两个 Pod 都失联了。在它们被替换之前，所有请求都会失败。
  - when: { spread: Anywhere }
    text:
      en: After about six minutes, replacements run in `zone-b`.
      zh-cn: 大约六分钟后，替代的 Pod 才在 `zone-b` 运行起来。
  - when: { endpoints: 2 }
    text:
      en: Some requests still go to the lost Pod, until its node is marked `NotReady`.
      zh-cn: 在节点被标记为未就绪（`NotReady`）之前，部分请求仍会发给失联的 Pod。
  - when: { pending: 0 }
    text:
      en: The Pod in `zone-b` serves every request.
      zh-cn: "`zone-b` 中的 Pod 处理着所有请求。"
  - text:
      en: The shop is open, but the replacement waits for `zone-a`.
      zh-cn: 茶店照常营业，但替代的 Pod 还在等待 `zone-a` 恢复。
claims:
  - says: about six minutes
    steps:
      - expect: { placement: 1/1/0 }
      - press: outage
      - until: { nodesNotReady: 2, terminating: 0, placement: 1/1/0 }
      - finish
      - expect: { downtime: 330..380, placement: 0/0/2, terminating: 2 }
      - acts: [hears nothing from, waits for the node, time is up]
  - says: the failures end within a minute
    steps:
      - choose: { spread: Across zones }
      - wait: 60s
      - expect: { endpoints: 1, ready: 1 }
      - finish
      - expect: { downtime: 1..60, pending: 1 }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: nginx:1.27
          resources: { requests: { cpu: 750m, memory: 1536Mi } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
