apiVersion: kubefold/v1
kind: Figure
title: { en: False or Unknown?, zh-cn: False 还是 Unknown？ }
file: db.yaml
cluster: { nodes: 2 }
duration: 70s
speed: 10
clients: [{ pod: app=db, keepsAddress: true }]
settings:
  - name: fault
    label: { en: The node loses, zh-cn: 节点失去 }
    restart: true
    options:
      - label: { en: Nothing, zh-cn: 无 }
      - label: { en: Its network configuration, zh-cn: 网络配置 }
        steps: [ssh node-1 rm /etc/cni/net.d/10-flannel.conflist]
      - label: { en: Its kubelet, zh-cn: kubelet }
        steps: [ssh node-1 systemctl stop kubelet]
      - label: { en: Power, zh-cn: 电源 }
        steps: [powerOff: node-1]
readings:
  condition: { resource: nodes, name: node-1, path: "status.conditions[type=Ready].status" }
counters:
  - { measure: failed, label: { en: failed requests, zh-cn: 个请求失败 }, badIf: ">0" }
show:
  timeline: false
  code: false
  only: app=db
  records: [[nodes]]
  actors:
    - { name: node-controller, acts: [heartbeat, mark-silent] }
    - { name: kubelet, acts: [next-heartbeat, mark-not-ready] }
  nodes: [condition]
  columns: 1
narration:
  - when: { condition: "False" }
    text: { en: The kubelet itself reports that something is wrong., zh-cn: kubelet 自己报告说出了问题。 }
  - when: { condition: Unknown }
    text: { en: "The heartbeats have stopped, and the control plane cannot tell why.", zh-cn: 心跳停了，控制平面无从知道原因。 }
  - when: { fault: Nothing }
    text: { en: The kubelet sends a heartbeat every ten seconds., zh-cn: kubelet 每十秒发送一次心跳。 }
  - text: { en: The condition still shows the last report., zh-cn: 状况显示的还是上一次的报告。 }
claims:
  - says: The kubelet sends a heartbeat every ten seconds
    steps: [wait: 11s, expect: { condition: "True" }, acts: [sends its next heartbeat]]
  - says: The kubelet itself reports that something is wrong
    steps: [choose: { fault: Its network configuration }, until: { condition: "False" }, expect: { elapsed: "<20" }]
  - says: A stopped kubelet cannot say anything
    steps: [choose: { fault: Its kubelet }, finish, expect: { condition: Unknown, client.failing: 0 }, acts: [heard nothing from node-1]]
  - says: A power cut leads to exactly the same
    steps: [choose: { fault: Power }, finish, expect: { condition: Unknown, client.failing: 1 }]
---
apiVersion: v1
kind: Pod
metadata: { name: db, labels: { app: db } }
spec:
  nodeName: node-1
  containers: [{ name: db, image: "nginx:1.27" }]
