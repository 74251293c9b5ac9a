apiVersion: kubefold/v1
kind: Figure
title: { en: Delete it or fix it?, zh-cn: 删掉，还是修好？ }
cluster: { nodes: 1 }
duration: 10s
speed: 2
buttons:
  - { name: delete, label: { en: Delete the Pod, zh-cn: 删除 Pod }, restart: true, steps: [kubectl delete pod -l app=web] }
  - { name: fix, label: { en: Correct the Deployment, zh-cn: 改正 Deployment }, restart: true, steps: ["kubectl set image deployment web web=nginx:1.27"] }
show:
  only: app=web
  code: false
  records: [[deployments]]
  actors: [{ name: replicaset-controller, acts: [create] }, kubelet]
  pods: [version]
  columns: 2
narration:
  - when: { after: fix }
    text: { en: "The template has changed, so the new Pod gets the right image.", zh-cn: 模板改了，新 Pod 用的是正确的镜像。 }
  - when: { after: delete }
    text: { en: The new Pod comes from the same template., zh-cn: 新 Pod 来自同一个模板。 }
  - text: { en: The template names an image that does not exist., zh-cn: 模板里写的镜像并不存在。 }
claims:
  - says: The template names an image that does not exist
    steps: [expect: { ready: 0, statuses: "*Pull*" }]
  - says: Deleting the Pod gets you a new name and the same error
    steps: [press: delete, finish, expect: { pods: 1, ready: 0, statuses: "*Pull*" }]
  - says: Correcting the Deployment works
    steps: [press: fix, finish, expect: { pods: 1, ready: 1 }]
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
      containers:
        - name: web
          image: ngnix:1.27
