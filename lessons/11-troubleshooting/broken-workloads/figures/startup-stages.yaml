apiVersion: kubefold/v1
kind: Figure
title: { en: How far does the Pod get?, zh-cn: Pod 能走到哪一步？ }
cluster: { nodes: 1 }
duration: 20s
speed: 4
settings:
  - name: fault
    label: { en: Fault, zh-cn: 故障 }
    object: Deployment/web
    field: spec.template.spec
    options:
      - label: { en: None, zh-cn: 无 }
        value: { serviceAccountName: default, containers: [{ name: web, image: "nginx:1.27" }] }
      - label: ServiceAccount
        value: { serviceAccountName: missing, containers: [{ name: web, image: "nginx:1.27" }] }
      - label: { en: Selector, zh-cn: 节点选择 }
        value: { serviceAccountName: default, nodeSelector: { disk: ssd }, containers: [{ name: web, image: "nginx:1.27" }] }
      - label: { en: Image, zh-cn: 镜像 }
        value: { serviceAccountName: default, containers: [{ name: web, image: ngnix }] }
      - label: { en: Command, zh-cn: 命令 }
        value: { serviceAccountName: default, containers: [{ name: web, image: "nginx:1.27", command: [sh, -c, exit 1] }] }
      - label: { en: Probe, zh-cn: 探针 }
        value:
          serviceAccountName: default
          containers: [{ name: web, image: "nginx:1.27", readinessProbe: { httpGet: { port: 8080 } } }]
show:
  only: app=web
  code: false
  records: [[deployments]]
  actors:
    - { name: replicaset-controller, acts: [create, fail-to-create] }
    - scheduler
    - name: kubelet
      acts: [start, fail-to-start, pull-back-off, notice-exit, restart, restart-back-off, find-unready, probe]
  pending: true
  columns: 2
narration:
  - when: { fault: ServiceAccount }
    text: { en: The API server refuses the new Pod. Read the Events of the ReplicaSet., zh-cn: API 服务器拒绝创建新 Pod。该看 ReplicaSet 的事件。 }
  - when: { fault: Selector }
    text: { en: The scheduler finds no node. Read the Events of the Pod., zh-cn: 调度器找不到节点。该看 Pod 的事件。 }
  - when: { fault: Image }
    text: { en: The kubelet cannot pull the image. Read the Events of the Pod., zh-cn: kubelet 拉不到镜像。该看 Pod 的事件。 }
  - when: { fault: Command }
    text: { en: The program starts and exits. Read its log., zh-cn: 程序启动后就退出了。该看它的日志。 }
  - when: { fault: Probe }
    text: { en: "The program runs, but its probe fails. Read the Events of the Pod.", zh-cn: 程序在运行，但探针失败。该看 Pod 的事件。 }
  - when: { ready: 0 }
    text: { en: The fault is gone. A new Pod goes through the steps., zh-cn: 故障已排除，新的 Pod 正在走过每一步。 }
  - text: { en: The Pod has passed every step., zh-cn: Pod 走完了每一步。 }
claims:
  - says: The Pod has passed every step
    steps: [expect: { ready: 1, statuses: Running }]
  - says: Without its ServiceAccount, there is no Pod
    steps: [choose: { fault: ServiceAccount }, finish, expect: { pods: 0 }, acts: ["no such ServiceAccount: the API server refuses its Pod"]]
  - says: The scheduler finds no node
    steps: [choose: { fault: Selector }, finish, expect: { pending: 1 }, acts: [no labels match]]
  - says: it has a node but no container
    steps: [choose: { fault: Image }, finish, expect: { pending: 0, statuses: "*Pull*" }, acts: [cannot pull the image]]
  - says: the container starts and exits
    steps: [choose: { fault: Command }, finish, expect: { restarts: ">0", statuses: ["*Error*", "*CrashLoop*"] }, acts: [has crashed]]
  - says: it runs but never becomes ready
    steps: [choose: { fault: Probe }, finish, expect: { statuses: "*Running*", ready: 0, restarts: 0 }, acts: [starts web, not ready yet]]
  - says: Give the server each fault in turn
    steps:
      - choose: { fault: ServiceAccount }
      - finish
      - choose: { fault: Selector }
      - finish
      - expect: { pending: 1 }
      - choose: { fault: Command }
      - finish
      - choose: { fault: ServiceAccount }
      - finish
      - acts: ["no such ServiceAccount: the API server refuses its Pod"]
      - choose: { fault: None }
      - finish
      - expect: { pods: 1, ready: 1 }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 1
  strategy: { type: Recreate }
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: nginx:1.27
