apiVersion: kubefold/v1
kind: Figure
title: { en: Who keeps the number?, zh-cn: 是谁在维持数量？ }
cluster:
  images: [{ match: "example.com/shop:*", startup: 2s }]
warmUp: 6s
duration: 14s
buttons:
  - name: scale
    label: { en: Scale the Deployment, zh-cn: 扩容 Deployment }
    steps: [kubectl scale deployment web --replicas=3]
    restart: true
  - name: bypass
    label: { en: Scale the ReplicaSet, zh-cn: 扩容 ReplicaSet }
    steps: [kubectl scale replicaset -l app=web --replicas=3]
    restart: true
  - name: release
    label: { en: Change the image, zh-cn: 修改镜像 }
    steps: [kubectl set image deployment/web web=example.com/shop:2]
    restart: true
readings:
  sets: { resource: replicasets.apps }
  emptySets: { resource: replicasets.apps, where: { spec.replicas: 0 } }
show:
  records: [[deployments], [replicasets]]
  actors: [deployment-controller, replicaset-controller]
  pods: [version]
  columns: 4
  code: false
narration:
  - when: { after: start }
    text:
      en: The Deployment owns one ReplicaSet, which owns two Pods.
      zh-cn: Deployment 拥有一个 ReplicaSet，后者拥有两个 Pod。
  - when: { after: scale }
    text:
      en: The Deployment passes the number on, and the same ReplicaSet adds a Pod.
      zh-cn: Deployment 把数量传递下去，还是原来那个 ReplicaSet 添加了一个 Pod。
  - when: { after: bypass }
    text:
      en: The Deployment still says two, so its controller sets the ReplicaSet back.
      zh-cn: Deployment 要求的仍然是两个，所以它的控制器把 ReplicaSet 改了回去。
  - text:
      en: A new template gets a new ReplicaSet, which grows while the old one shrinks.
      zh-cn: 新的模板对应新的 ReplicaSet，它逐步扩容，旧的则逐步缩容。
claims:
  - says: the same ReplicaSet adds a Pod
    steps: [press: scale, finish, expect: { sets: 1, ready: 3 }]
  - says: its controller sets the ReplicaSet back
    steps: [press: bypass, finish, expect: { sets: 1, pods: 2 }, acts: ["Deployment controller: wants 2: shrinks the ReplicaSet to 2"]]
  - says: A new template gets a new ReplicaSet
    steps: [press: release, finish, expect: { sets: 2, emptySets: 1, ready: 2, versions: 1 }, acts: [the Pod template is new, shrinks the old ReplicaSet to 0]]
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
          image: example.com/shop:1
          readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 }
