apiVersion: kubefold/v1
kind: Figure
title: { en: The next reboot, zh-cn: 下一次重启 }
file: db.yaml
cluster: { nodes: 2 }
duration: 90s
speed: 15
clients: [{ pod: app=db }]
settings:
  - name: unit
    label: { en: The kubelet is, zh-cn: kubelet 服务 }
    restart: true
    options:
      - label: enabled
      - label: disabled
        steps: [ssh node-1 systemctl disable kubelet]
buttons:
  - { name: reboot, label: { en: Reboot the node, zh-cn: 重启节点 }, steps: [powerOff: node-1, sleep 5, powerOn: all] }
readings:
  condition: { resource: nodes, name: node-1, path: "status.conditions[type=Ready].status" }
show:
  timeline: false
  only: app=db
  code: false
  picture:
    name: pipeline
    pipeline:
      values:
        service: ssh node-1 systemctl is-active kubelet
      gates:
        - { label: systemd, shape: program, note: { en: "At boot, it starts only the enabled services", zh-cn: 开机时只启动设为 enabled 的服务 }, within: node-1, withinShape: node }
        - label: kubelet
          shape: kubelet
          within: node-1
          note:
            - when: { condition: "True" }
              text: { en: "reports in, and starts the Pods\nLast report: `Ready: {condition}`", zh-cn: "上报状态，并启动 Pod\n上次的报告：`Ready: {condition}`" }
            - is: bad
              text: { en: "reports in, and starts the Pods\nThe Node has `Ready: {condition}`", zh-cn: "上报状态，并启动 Pod\nNode 的状况：`Ready: {condition}`" }
      requests:
        - label: { en: The machine boots, zh-cn: 机器开机 }
          at:
            - - { when: { service: active, unit: disabled }, text: { en: "`disabled` takes effect at the next boot", zh-cn: "`disabled` 要到下次开机才起作用" } }
              - { when: { service: active }, text: { en: "The kubelet is `enabled`", zh-cn: "kubelet 是 `enabled`" } }
              - { when: { unit: disabled }, is: stop, text: { en: "The kubelet is `disabled`", zh-cn: "kubelet 是 `disabled`" } }
              - { is: wait, text: { en: Booting, zh-cn: 正在开机 } }
            - "`{service}`"
          result:
            - { when: { client.failing: 1 }, is: bad, text: { en: Pod db does not answer, zh-cn: Pod db 没有回应 } }
            - { is: good, text: { en: Pod db answers, zh-cn: Pod db 有回应 } }
narration:
  - when: { after: reboot, unit: disabled, picture.passed: 0 }
    text: { en: "The machine boots, but nothing starts the kubelet, so nothing starts the Pod.", zh-cn: 机器开机了，但 kubelet 没有启动，Pod 也就起不来。 }
  - when: { after: reboot }
    text: { en: "systemd starts the kubelet, and the kubelet starts the Pod.", zh-cn: systemd 启动 kubelet，kubelet 再启动 Pod。 }
  - text: { en: "The kubelet is running, whether it is enabled or not.", zh-cn: 无论是否设为开机自启，kubelet 此刻都在运行。 }
claims:
  - says: systemd starts the kubelet
    steps: [press: reboot, finish, expect: { condition: "True", ready: 1, client.failing: 0, picture.passed: 2 }]
  - says: the machine comes back and the node does not
    steps: [choose: { unit: disabled }, finish, expect: { condition: "True" }, press: reboot, finish, expect: { condition: Unknown, nodesLost: 0, picture.passed: 0 }]
---
apiVersion: v1
kind: Pod
metadata: { name: db, labels: { app: db } }
spec:
  nodeName: node-1
  containers: [{ name: db, image: "nginx:1.27" }]
