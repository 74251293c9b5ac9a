apiVersion: kubefold/v1
kind: Figure
title: { en: A shop that repairs itself, zh-cn: 会自我修复的网店 }
cluster: { nodes: 3 }
clients: [{ service: web, label: { en: Customers, zh-cn: 顾客 } }]
buttons:
  - name: delete
    label: { en: Delete a Pod, zh-cn: 删除 Pod }
    steps: [kubectl delete pod $POD]
    onPods: true
  - name: cut
    label: { en: Cut off a node, zh-cn: 断开节点 }
    steps: [cutOff: $NODE]
    undo:
      label: { en: Reconnect it, zh-cn: 重连节点 }
      steps: [reconnect: all]
  - name: rollout
    label: { en: Update the shop, zh-cn: 更新网店 }
    steps: [kubectl set image deploy/web nginx=nginx:1.28]
    undo:
      label: { en: Undo the update, zh-cn: 撤销更新 }
      steps: [kubectl rollout undo deploy/web]
counters:
  - { measure: failed, label: { en: failed requests, zh-cn: 个请求失败 }, badIf: ">0" }
show:
  actors:
    - node-controller
    - { name: replicaset-controller, label: { en: Controller, zh-cn: 控制器 } }
  rows: 2
  timeline: false
  code: false
narration:
  - when: { nodesLost: 1, nodesNotReady: 0 }
    speed: 8
    text:
      en: Requests to that machine fail. Kubernetes reacts once it has heard nothing from it for 50 seconds.
      zh-cn: 发往那台机器的请求会失败。连续 50 秒收不到它的消息，Kubernetes 才会采取措施。
  - when: { podsLost: ">0" }
    speed: 40
    text:
      en: The silent machine gets no more requests. Kubernetes waits five minutes before it replaces its Pods.
      zh-cn: 失联的机器不再收到请求。Kubernetes 等待五分钟后，才会替换它上面的 Pod。
  - when: { versions: 2 }
    text:
      en: The controller counts each version separately. It adds one new Pod at a time, and then deletes an old one.
      zh-cn: 控制器分别清点每个版本的 Pod：每次先添加一个新的，再删除一个旧的。
  - when: { after: cut.undo, terminating: ">0" }
    text:
      en: The machine reports again, and stops the Pods that were replaced while it was away.
      zh-cn: 机器恢复了联系，并停止失联期间已被替换的 Pod。
  - when: { ready: "<3" }
    text:
      en: A copy is missing. The controller, a program that counts the Pods, replaces it without being asked.
      zh-cn: 少了一个副本。控制器是负责清点 Pod 的程序，它会自动补上一个。
  - when: { nodesLost: 1 }
    text:
      en: Three Pods are ready on the other machines, and nobody had to get out of bed.
      zh-cn: 三个 Pod 已在其他机器上就绪，谁也不用半夜起床。
  - when: { after: delete }
    text:
      en: The new Pod is ready, and the Service sends requests to three Pods again.
      zh-cn: 新的 Pod 已经就绪，Service 重新把请求分发给三个 Pod。
  - when: { after: cut.undo }
    text:
      en: The machine is back and can take new Pods, but Kubernetes does not move running Pods to it.
      zh-cn: 机器恢复了，可以接收新的 Pod，但 Kubernetes 不会把运行中的 Pod 迁移过来。
  - when: { after: rollout* }
    text:
      en: The shop stayed open, and all three Pods run the same version.
      zh-cn: 网店一直在营业，现在三个 Pod 都运行着同一个版本。
  - text:
      en: Three copies of a shop (Pods) run on three machines (nodes), behind one address (a Service). Break something.
      zh-cn: 网店的三个副本（Pod）运行在三台机器（节点）上，共用一个地址（Service）。试着弄坏点什么。
claims:
  - says: the Service sends requests to three Pods again
    steps:
      - expect: { placement: 1/1/1 }
      - press: delete
      - expect: { ready: 2 }
      - until: { endpoints: 3 }
      - expect: { failed: 0, served: ">10" }
  - says: Kubernetes waits five minutes before it replaces its Pods
    steps:
      - press: cut
      - until: { nodesNotReady: 1 }
      - expect: { elapsed: 40..56, failed: ">0" }
      - until: { podsLost: 0 }
      - expect: { elapsed: 340..365, downtime: "<56" }
      - until: { ready: 3 }
      - press: cut
      - until: { nodesNotReady: 0, terminating: 0 }
      - expect: { placement: "*0*" }
  - says: all three Pods run the same version
    steps:
      - press: rollout
      - expect: { versions: 2 }
      - until: { versions: 1, terminating: 0 }
      - expect: { failed: 0, mostPods: 4, fewestReady: 3 }
      - press: rollout
      - expect: { versions: 2 }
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
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: web } }
          matchLabelKeys: [pod-template-hash]
      containers:
        - name: nginx
          image: nginx:1.27
          readinessProbe: { httpGet: { path: /, port: 80 }, initialDelaySeconds: 3, periodSeconds: 1 }
          lifecycle: { preStop: { sleep: { seconds: 2 } } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
