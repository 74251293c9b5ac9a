apiVersion: kubefold/v1
kind: Figure
title: { en: Two letters swapped, zh-cn: 两个字母写反了 }
file: db.yaml
cluster:
  images: [{ match: "example.com/db:*", listens: [3306] }]
clients: [{ label: web, service: db, port: 3306 }]
settings:
  - name: selector
    label: { en: The Service selects, zh-cn: Service 选择的标签值 }
    object: Service/db
    field: spec.selector.app
    options: [db, bd]
show:
  actors: [{ name: endpointslice-controller, label: { en: Controller, zh-cn: 控制器 } }]
  pods: ["label:app"]
  selector: true
  code: false
narration:
  - when: { selector: db }
    text:
      en: The selector matches the label of the Pod. A change takes about a second to reach the node.
      zh-cn: 选择算符与 Pod 的标签匹配。修改大约需要一秒才会在节点上生效。
  - text:
      en: No Pod has this label, so the Service has nowhere to send requests.
      zh-cn: 没有 Pod 带有这个标签，Service 的请求无处可发。
claims:
  - says: the Pod stays ready, and every call is refused
    steps:
      - choose: { selector: bd }
      - wait: 2s
      - expect: { ready: 1, endpoints: 0, client.response: "*refused*" }
      - choose: { selector: db }
      - wait: 2s
      - expect: { endpoints: 1, client.failing: 0 }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: db }
spec:
  replicas: 1
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      containers: [{ name: db, image: "example.com/db:1" }]
---
apiVersion: v1
kind: Service
metadata: { name: db }
spec:
  selector: { app: db }
  ports: [{ port: 3306 }]
