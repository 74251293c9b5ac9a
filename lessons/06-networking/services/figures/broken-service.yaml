apiVersion: kubefold/v1
kind: Figure
title: { en: Two mistakes with one symptom, zh-cn: 两个错误，同一种现象 }
clients: [{ service: web, show: response }]
settings:
  - name: selector
    label: "`selector`"
    object: Service/web
    field: spec.selector.app
    options: [{ label: app=shop, value: shop }, { label: app=web, value: web }]
  - name: targetPort
    label: "`targetPort`"
    object: Service/web
    field: spec.ports[0].targetPort
    options: [8080, 80]
readings:
  port: { resource: services, name: web, path: "spec.ports[0].targetPort" }
show:
  records: [[endpointslices]]
  actors: [endpointslice-controller]
  pods: [label:app, ports]
  selector: true
  columns: 2
  code: false
narration:
  - when: { selector: app=shop }
    text:
      en: No Pod has the label `app=shop`, so requests have nowhere to go.
      zh-cn: 没有 Pod 带有 `app=shop` 标签，请求无处可去。
  - when: { targetPort: 8080 }
    text:
      en: Requests reach the Pods, but nothing listens on port 8080.
      zh-cn: 请求到达了 Pod，但 8080 端口上没有进程监听。
  - text:
      en: Requests reach the right Pods on the right port.
      zh-cn: 请求到达了正确的 Pod 和正确的端口。
claims:
  - says: Both mistakes give the client a refused connection
    steps:
      - wait: 1s
      - expect: { endpoints: 0, client.response: refused }
      - choose: { selector: app=web }
      - wait: 2s
      - expect: { endpoints: 2, client.response: refused }
      - choose: { targetPort: 80 }
      - wait: 2s
      - expect: { client.failing: 0, endpoints: 2, port: 80 }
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
      containers: [{ name: web, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
