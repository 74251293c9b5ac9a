apiVersion: kubefold/v1
kind: Figure
title: { en: A live cluster, zh-cn: 运行中的集群 }
cluster: { nodes: 3 }
clients: [{ service: web }]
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
    label: { en: Start a rollout, zh-cn: 滚动更新 }
    steps: [kubectl set image deploy/web nginx=nginx:1.28]
    undo:
      label: { en: Roll back, zh-cn: 回滚 }
      steps: [kubectl rollout undo deploy/web]
counters:
  - { measure: served, label: { en: requests served, zh-cn: 成功的请求 } }
  - { measure: failed, label: { en: failed, zh-cn: 失败的请求 }, badIf: ">0" }
  - { measure: recovery, label: { en: time to recover, zh-cn: 恢复用时 }, unit: { en: s, zh-cn: 秒 } }
show: { pods: [version], rows: 2 }
narration:
  - when: { nodesLost: 1, nodesNotReady: 0 }
    speed: 8
    text:
      en: Requests sent to that node fail, because Kubernetes waits 50 seconds for a heartbeat before it reacts.
      zh-cn: 发往该节点的请求会失败，因为 Kubernetes 要连续 50 秒收不到心跳才会采取措施。
  - when: { podsLost: ">0" }
    speed: 40
    text:
      en: The node is NotReady, so its Pods get no requests. Kubernetes waits five minutes before it replaces them.
      zh-cn: 节点已变为未就绪（NotReady），其上的 Pod 不再收到请求。Kubernetes 等待五分钟后才会替换它们。
  - when: { versions: 2 }
    text:
      en: The Deployment starts one new Pod at a time, and stops an old Pod when the new one is ready.
      zh-cn: Deployment 每次启动一个新 Pod，等它就绪后再停止一个旧 Pod。
  - when: { after: cut.undo, terminating: ">0" }
    text:
      en: The node reports to the cluster again, and stops any Pods that were deleted.
      zh-cn: 节点恢复向集群上报状态，并停止已被删除的 Pod。
  - when: { ready: "<3" }
    text:
      en: Fewer than three Pods are ready. A replacement gets requests once it passes its health check.
      zh-cn: 就绪的 Pod 不足三个。替代的 Pod 通过健康检查后才会收到请求。
  - when: { nodesLost: 1 }
    text:
      en: Three Pods are ready on the other nodes. Reconnect the node to let it catch up.
      zh-cn: 三个 Pod 已在其他节点上就绪。重连该节点，让它同步最新状态。
  - when: { after: delete }
    text:
      en: Kubernetes counted two Pods, so it started a third, and the Service sends requests to three Pods again.
      zh-cn: Kubernetes 发现只剩两个 Pod，于是又启动了一个，Service 重新把请求分发给三个 Pod。
  - when: { after: cut.undo }
    text:
      en: The node is Ready and can take new Pods, but Kubernetes does not move running Pods to it.
      zh-cn: 节点已处于 Ready 状态，可以接收新的 Pod，但 Kubernetes 不会把运行中的 Pod 迁移过来。
  - when: { after: rollout* }
    text:
      en: "The rollout is complete: all three Pods run the same version."
      zh-cn: 滚动更新已完成：三个 Pod 都在运行同一个版本。
  - text:
      en: Three copies of an app (Pods) run on machines (nodes) behind one address (a Service). Break something.
      zh-cn: 应用的三个副本（Pod）运行在机器（节点）上，共用一个地址（Service）。制造一个故障试试。
claims:
  - says: the Service sends requests to three Pods again
    steps:
      - expect: { placement: 1/1/1 }
      - press: delete
      - expect: { ready: 2 }
      - until: { endpoints: 3 }
      - expect: { failed: 0, served: ">10" }
  - says: Kubernetes waits five minutes before it replaces them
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
