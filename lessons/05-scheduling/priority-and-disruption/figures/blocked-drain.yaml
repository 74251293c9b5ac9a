apiVersion: kubefold/v1
kind: Figure
title: { en: A budget with nothing to spare, zh-cn: 没有余量的预算 }
cluster:
  nodes: 2
  setup: [kubectl cordon node-2]
warmUp: 15s
prepare: [kubectl uncordon node-2]
speed: 5
buttons:
  - name: drain
    label: { en: Drain node-1, zh-cn: 腾空 node-1 }
    steps: [kubectl drain node-1 --ignore-daemonsets]
  - name: add
    label: { en: Scale to four Pods, zh-cn: 扩容到四个 Pod }
    steps: [kubectl scale deployment web --replicas=4]
readings:
  left: { where: { spec.nodeName: node-1 } }
  allowed: { resource: poddisruptionbudgets.policy, name: web, path: status.disruptionsAllowed }
counters:
  - { measure: allowed, label: { en: may be evicted, zh-cn: 个 Pod 可被驱逐 }, badIf: 0 }
show: { records: [[deployments]], actors: [replicaset-controller], rows: 2, output: 1 }
narration:
  - when: { drain: 0, add: 0 }
    text:
      en: Three Pods are ready, and the budget requires all three.
      zh-cn: 三个 Pod 已就绪，而预算要求三个都保持就绪。
  - when: { drain: 0 }
    text:
      en: A fourth ready Pod is one to spare, so a drain can begin.
      zh-cn: 第四个 Pod 就绪后就有了余量，可以开始腾空了。
  - when: { add: 0 }
    text:
      en: Every eviction is refused. The drain keeps retrying, and nothing changes.
      zh-cn: 每次驱逐都被拒绝。drain 不断重试，却毫无进展。
  - when: { left: ">0" }
    text:
      en: Whenever four Pods are ready, one more can leave.
      zh-cn: 每当有四个 Pod 就绪，就可以再驱逐一个。
  - text:
      en: The drain is complete, and three Pods were ready throughout.
      zh-cn: 腾空完成，全程都有三个 Pod 保持就绪。
claims:
  - says: Every eviction is refused
    steps:
      - press: drain
      - wait: 60s
      - expect: { left: 3, commands: 1, output: "*disruption budget*" }
  - says: three Pods were ready throughout
    steps:
      - press: drain
      - wait: 10s
      - press: add
      - until: { left: 0, commands: 0 }
      - expect: { fewestReady: 3 }
      - acts: ["had 3, wants 4", "had 3, wants 4"]
  - says: one to spare
    steps:
      - press: add
      - until: { allowed: 1 }
      - press: drain
      - until: { left: 0, commands: 0, ready: 4 }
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
          image: nginx:1.27
          readinessProbe: { httpGet: { path: /, port: 80 }, initialDelaySeconds: 8, periodSeconds: 1 }
          lifecycle: { preStop: { sleep: { seconds: 1 } } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: web }
spec:
  minAvailable: 3
  selector: { matchLabels: { app: web } }
