apiVersion: kubefold/v1
kind: Figure
title: { en: Switch everything at once, zh-cn: 一次切换全部流量 }
cluster:
  images:
    - { match: "example.com/shop:2", paths: { /checkout: { status: 500 } } }
    - { match: "example.com/shop:1", paths: { /checkout: {} } }
warmUp: 5s
duration: 8s
clients: [{ label: { en: Checkouts, zh-cn: 结账请求 }, service: web, path: /checkout }]
settings:
  - name: selector
    label: { en: The Service selects, zh-cn: Service 选择 }
    object: Service/web
    field: spec.selector.version
    options:
      - { label: { en: Version 1, zh-cn: 版本 1 }, value: v1 }
      - { label: { en: Version 2, zh-cn: 版本 2 }, value: v2 }
      - { label: { en: Any version, zh-cn: 任意版本 } }
counters:
  - { measure: failed, label: { en: failed checkouts, zh-cn: 失败的结账 }, badIf: ">0" }
  - { measure: pods, label: { en: Pods to pay for, zh-cn: 占用资源的 Pod } }
show:
  actors: [endpointslice-controller]
  timeline: false
  pods: [label:version]
  columns: 3
  groups:
    - { label: { en: Blue (the old version), zh-cn: 蓝（旧版本） }, pods: version=v1 }
    - { label: { en: Green (has a bug), zh-cn: 绿（有缺陷） }, pods: version=v2 }
  selector: true
  code: false
narration:
  - when: { after: start }
    text:
      en: Version 2 is ready, but the Service does not select it.
      zh-cn: 版本 2 已经就绪，但 Service 没有选中它。
  - when: { selector: Version 2 }
    text:
      en: Every new connection goes to version 2. Version 1 stays ready.
      zh-cn: 所有新连接都发往版本 2，版本 1 仍保持就绪。
  - when: { selector: Version 1 }
    text:
      en: The rollback starts no Pod, so it takes about a second.
      zh-cn: 回滚不需要启动任何 Pod，所以只需一秒左右。
  - text:
      en: Without a version in the selector, customers get a mix.
      zh-cn: 选择算符中没有版本时，顾客会同时访问到两个版本。
claims:
  - says: it takes about a second
    steps:
      - wait: 1s
      - expect: { failed: 0, endpoints: 3, pods: 6 }
      - choose: { selector: Version 2 }
      - wait: 3s
      - expect: { client.failing: 1, endpoints: 3, ready: 6 }
      - acts: [labels do not match, labels match]
      - choose: { selector: Version 1 }
      - finish
      - expect: { recovery: "<1.5", mostPods: 6 }
  - says: customers get a mix
    steps: [choose: { selector: Any version }, finish, expect: { endpoints: 6, failed: ">10", served: ">10" }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: blue }
spec:
  replicas: 3
  selector: { matchLabels: { app: web, version: v1 } }
  template:
    metadata: { labels: { app: web, version: v1 } }
    spec:
      containers:
        - name: web
          image: example.com/shop:1
          readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 }
          lifecycle: { preStop: { sleep: { seconds: 2 } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: green }
spec:
  replicas: 3
  selector: { matchLabels: { app: web, version: v2 } }
  template:
    metadata: { labels: { app: web, version: v2 } }
    spec:
      containers:
        - name: web
          image: example.com/shop:2
          readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 }
          lifecycle: { preStop: { sleep: { seconds: 2 } } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web, version: v1 }
  ports: [{ port: 80 }]
