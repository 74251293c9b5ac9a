apiVersion: kubefold/v1
kind: Figure
title: { en: Calico with and without a tunnel, zh-cn: 使用与不使用隧道的 Calico }
file: routed.yaml
cluster:
  nodes: 2
  images: [{ match: "example.com/db:*", listens: [3306] }]
  setup:
    - kubectl apply -f https://raw.githubusercontent.com/projectcalico/calico/v3.31.2/manifests/calico.yaml
    - kubectl -n kube-system rollout status ds/calico-node
warmUp: 8s
duration: 1s
show:
  code: false
  picture: { name: packet-path, live: false, pace: 750ms, options: { focus: tunnel, from: web, to: "db:3306" } }
settings:
  - name: mode
    label: { en: Use the tunnel (`ipipMode`), zh-cn: 使用隧道（`ipipMode`） }
    options:
      - label: Always
        steps:
          - kubectl patch ippool default-ipv4-ippool --type merge -p '{"spec":{"ipipMode":"Always"}}'
      - label: Never
        steps:
          - kubectl patch ippool default-ipv4-ippool --type merge -p '{"spec":{"ipipMode":"Never"}}'
narration:
  - when: { picture.done: 0 }
    text:
      en: "Calico has given node-1 a route to the Pods of node-2."
      zh-cn: "Calico 已为 node-1 添加了通往 node-2 上各 Pod 的路由。"
  - when: { mode: Always }
    text:
      en: "`tunl0` wrapped the packet in a second IP header."
      zh-cn: "`tunl0` 给数据包加了第二个 IP 报头。"
  - text:
      en: "The route led straight to node-2, as with `host-gw`, so `tunl0` added no second IP header."
      zh-cn: 路由直接通向 node-2，和 `host-gw` 一样，所以 `tunl0` 没有添加第二个 IP 报头。
claims:
  - says: wrapped the packet in a second IP header
    steps: [until: { picture.tunnel: IPIP }, until: { picture.outcome: answered }]
  - says: The route led straight to node-2
    steps: [choose: { mode: Never }, finish, expect: { picture.outcome: answered, picture.changes: "" }]
---
apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  nodeName: node-1
  containers: [{ name: web, image: "busybox:1.36", command: [sleep, 1d] }]
---
apiVersion: v1
kind: Pod
metadata: { name: db }
spec:
  nodeName: node-2
  containers: [{ name: db, image: "example.com/db:1" }]
