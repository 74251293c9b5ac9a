apiVersion: kubefold/v1
kind: Figure
title: { en: One Pod and a spare node, zh-cn: 一个 Pod 和一个空闲节点 }
# The Pod starts on node-1, where the previous figure left it.
cluster: { nodes: 2, setup: [kubectl cordon node-2] }
prepare: [kubectl uncordon node-2]
duration: 10m
speed: 70
clients: [{ pod: app=web, label: { en: Customers, zh-cn: 顾客 } }]
buttons:
  - name: power
    label: { en: Cut the power, zh-cn: 切断电源 }
    steps: [powerOff: $NODE]
    restart: true
    undo:
      label: { en: Restore the power, zh-cn: 恢复供电 }
      steps: [powerOn: all]
show:
  timeline: false
  actors:
    - { name: node-controller, label: Kubernetes }
    - { name: kubelet, acts: [restart, remove] }
narration:
  - when: { after: power.undo, pods: 0 }
    text:
      en: The power is back, but Kubernetes has already given up on the Pod. The shop stays closed.
      zh-cn: 供电恢复了，但 Kubernetes 已经放弃了这个 Pod，茶店仍然关着。
  - when: { after: power.undo }
    text:
      en: The shop has to wait for its own node to boot. The spare node is no help.
      zh-cn: 茶店只能等自己的节点启动，备用节点帮不上忙。
  - when: { nodesLost: 0 }
    speed: 1
    text:
      en: The Pod runs on one node. The other node has nothing to do.
      zh-cn: Pod 运行在一个节点上，另一个节点闲着。
  - when: { nodesNotReady: 0 }
    speed: 15
    text:
      en: The node is off, and so is the kubelet that would restart the container.
      zh-cn: 节点断电了，本该重启容器的 kubelet 也停了。
  - when: { pods: 0 }
    text:
      en: Kubernetes has given up on the Pod and marked it for removal (Terminating). Nothing replaces it.
      zh-cn: Kubernetes 放弃了这个 Pod，把它标记为待删除（正在终止），但没有谁来替换它。
  - text:
      en: Kubernetes has marked the silent node NotReady. Still, nothing starts on the other one.
      zh-cn: Kubernetes 已把失联的节点标记为 NotReady（未就绪），但另一个节点上仍然什么也没有启动。
claims:
  - says: The spare node stays empty
    steps:
      - expect: { placement: 1/0 }
      - press: power
      - finish
      - expect: { served: 0, placement: 0/0, nodesNotReady: 1 }
      - press: power
      - finish
      - expect: { pods: 0, client.failing: 1 }
  - says: wait for its own node to boot
    steps: [press: power, wait: 60s, press: power, finish, expect: { placement: 1/0, client.failing: 0 }]
---
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec:
  containers: [{ name: web, image: "nginx:1.27" }]
