apiVersion: kubefold/v1
kind: Figure
title: { en: A Pod leaves the group, zh-cn: 一个 Pod 离开了分组 }
clients: [{ service: web, label: { en: Customers, zh-cn: 顾客 } }]
buttons:
  - name: relabel
    label: { en: Relabel a Pod, zh-cn: 修改一个 Pod 的标签 }
    steps: [kubectl label pod $POD app=debug --overwrite]
    undo:
      label: { en: Restore the label, zh-cn: 恢复标签 }
      steps: [kubectl label pod -l app=debug app=web --overwrite]
readings:
  matching: { labels: { app: web }, where: { metadata.deletionTimestamp: absent } }
show:
  records: [[deployments]]
  actors: [{ name: replicaset-controller, label: { en: Controller, zh-cn: 控制器 } }]
  pods: [label:app]
  selector: true
  columns: 3
  code: false
narration:
  - when: { relabel: 1 }
    text:
      en: The Pod still runs, but it no longer counts. A new one takes its place.
      zh-cn: 这个 Pod 仍在运行，但不再被计入。一个新的 Pod 接替了它。
  - when: { after: relabel.undo }
    text:
      en: That made three Pods with `app=web`, so the controller deleted one.
      zh-cn: 带 `app=web` 的 Pod 变成了三个，于是控制器删除了一个。
  - text:
      en: The Deployment wants two Pods with `app=web`, and there are two.
      zh-cn: Deployment 需要两个带 `app=web` 的 Pod，现在正好有两个。
claims:
  - says: A new one takes its place
    steps: [press: relabel, wait: 4s, expect: { ready: 3, matching: 2, endpoints: 2, failed: 0 }, acts: ["had 1, wants 2"]]
  - says: the controller deleted one
    steps: [press: relabel, wait: 4s, press: relabel, wait: 4s, expect: { pods: 2, matching: 2 }, acts: [adopts, "had 3, wants 2"]]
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
      containers: [{ name: web, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
