apiVersion: kubefold/v1
kind: Figure
title: { en: Only ready Pods get requests, zh-cn: 只有就绪的 Pod 才会收到请求 }
duration: 8s
clients: [{ service: web, path: / }]
buttons:
  - name: break
    label: { en: Break web-2, zh-cn: 破坏 web-2 }
    steps: [kubectl exec web-2 -- mv index.html lost]
    undo:
      label: { en: Repair web-2, zh-cn: 修复 web-2 }
      steps: [kubectl exec web-2 -- mv lost index.html]
readings:
  firstListed: { resource: endpointslices.discovery.k8s.io, labels: { kubernetes.io/service-name: web }, path: "endpoints[targetRef.name=web-1].conditions.ready" }
  secondListed: { resource: endpointslices.discovery.k8s.io, labels: { kubernetes.io/service-name: web }, path: "endpoints[targetRef.name=web-2].conditions.ready" }
counters:
  - { measure: failed, label: { en: failed requests, zh-cn: 个请求失败 }, badIf: ">0" }
show:
  timeline: false
  code: false
  records: [[endpointslices]]
  actors: [endpointslice-controller, kubelet]
  columns: 2
narration:
  - when: { break: 1, endpoints: 2 }
    text:
      en: "`web-2` answers with errors, but it still counts as ready."
      zh-cn: "`web-2` 开始返回错误，但仍被视为就绪。"
  - when: { endpoints: 1 }
    text:
      en: "`web-2` is not ready. Until it passes a probe, `web-1` gets every request."
      zh-cn: "`web-2` 未就绪。在它通过探测之前，所有请求都发给 `web-1`。"
  - text:
      en: Both Pods are ready, and they share the requests.
      zh-cn: 两个 Pod 都已就绪，共同分担请求。
claims:
  - says: Some requests fail until the third failed probe
    steps:
      - press: break
      - finish
      - expect: { failed: ">2", downtime: "<3.5", endpoints: 1, client.failing: 0, firstListed: "true", secondListed: "false" }
      - acts: [2 of 3, 3 of 3, marks web-2 as not ready in the Service's list]
  - says: One successful probe brings it back
    steps:
      - press: break
      - wait: 4s
      - press: break
      - wait: 1500ms
      - expect: { endpoints: 2, failed: 0, firstListed: "true", secondListed: "true" }
      - acts: [readiness passes, adds web-2 to the list]
---
apiVersion: v1
kind: Pod
metadata: { name: web-1, labels: { app: web } }
spec:
  containers:
    - name: web
      image: nginx:1.27
      workingDir: /usr/share/nginx/html
      readinessProbe: { httpGet: { path: /, port: 80 }, periodSeconds: 1 }
---
apiVersion: v1
kind: Pod
metadata: { name: web-2, labels: { app: web } }
spec:
  containers:
    - name: web
      image: nginx:1.27
      workingDir: /usr/share/nginx/html
      readinessProbe: { httpGet: { path: /, port: 80 }, periodSeconds: 1 }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
