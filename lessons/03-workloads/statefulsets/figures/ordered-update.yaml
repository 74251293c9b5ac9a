apiVersion: kubefold/v1
kind: Figure
title: { en: One member at a time, zh-cn: 一次一个成员 }
cluster:
  images: [{ match: "example.com/orders:*", startup: 3s, onSigterm: { exitAfter: 1s } }]
file: db.yaml
warmUp: 20s
duration: 28s
speed: 3
settings:
  - name: version
    label: { en: Version, zh-cn: 版本 }
    object: StatefulSet/db
    field: spec.template.spec.containers[0].image
    options:
      - { label: v1, value: "example.com/orders:v1" }
      - { label: v2, value: "example.com/orders:v2" }
  - name: partition
    label: { en: Pods held back, zh-cn: 暂不更新的 Pod 数 }
    object: StatefulSet/db
    field: spec.updateStrategy.rollingUpdate.partition
    options: [0, 1, 2, 3, 4]
    initial: 3
    slider: true
readings:
  updated: { where: { "spec.containers[0].image": "example.com/orders:v2" } }
  first: { name: db-0, where: { "spec.containers[0].image": "example.com/orders:v2" } }
  last: { name: db-3, where: { "spec.containers[0].image": "example.com/orders:v2" } }
show: { records: [[statefulsets]], actors: [statefulset-controller], pods: [version], columns: 4 }
narration:
  - when: { ready: <4 }
    text:
      en: The highest ordinal goes first. Each Pod stops before its replacement starts.
      zh-cn: 从最大的序号开始。每个 Pod 先停止，接替者才启动。
  - when: { versions: 2 }
    text:
      en: The update waits here. The Pods that are held back keep their version.
      zh-cn: 更新停在这里，暂不更新的 Pod 保持原来的版本。
  - text:
      en: All four members run the same version.
      zh-cn: 四个成员运行着同一个版本。
claims:
  - says: The highest ordinal goes first
    steps:
      - choose: { version: v2 }
      - finish
      - expect: { updated: 1, last: 1, ready: 4 }
      - choose: { partition: 0 }
      - until: { updated: 3 }
      - expect: { first: 0 }
      - finish
      - expect: { updated: 4, ready: 4, fewestReady: 3, mostPods: 4 }
      - acts: [deletes db-2, creates db-2, deletes db-1, creates db-1, deletes db-0, creates db-0]
  - says: Pods with a lower ordinal are not updated
    steps:
      - choose: { partition: 4 }
      - choose: { version: v2 }
      - wait: 8s
      - expect: { updated: 0 }
      - choose: { partition: 2 }
      - finish
      - expect: { updated: 2 }
      - choose: { partition: 1 }
      - finish
      - expect: { updated: 3, first: 0 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  replicas: 4
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      containers:
        - name: db
          image: example.com/orders:v1
          readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 }
---
apiVersion: v1
kind: Service
metadata: { name: db }
spec:
  clusterIP: None
  selector: { app: db }
  ports: [{ port: 80 }]
