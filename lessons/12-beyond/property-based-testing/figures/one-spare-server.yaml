apiVersion: kubefold/v1
kind: Figure
title: { en: Five servers for the work of four, zh-cn: 五个服务器，四个的工作量 }
cluster: { nodes: 2 }
duration: 15s
speed: 2
buttons:
  - name: delete
    label: { en: Delete a Pod, zh-cn: 删除一个 Pod }
    steps: [kubectl delete pod $POD --wait=false]
counters:
  - { measure: fewestReady, label: { en: ready at the lowest point, zh-cn: 个 Pod 就绪（最少时） }, badIf: "<4" }
show: { board: false, code: false, chart: [{ measure: ready, label: { en: Ready Pods, zh-cn: 就绪的 Pod }, max: 6, line: 4 }] }
narration:
  - when: { ready: "<4" }
    text:
      en: Fewer than four Pods are ready. The promise is broken.
      zh-cn: 就绪的 Pod 不足四个，承诺被打破了。
  - when: { ready: 4 }
    text:
      en: Four Pods are ready, and none is spare until the replacement is ready.
      zh-cn: 四个 Pod 就绪，在替补就绪之前没有任何余量。
  - when: { fewestReady: 4 }
    text:
      en: The spare covered one deletion. What if a second comes before the replacement is ready?
      zh-cn: 余量抵消了一次删除。如果替补还没就绪，又删除一个呢？
  - text:
      en: Five Pods are ready. The dashed line marks the four that we need.
      zh-cn: 五个 Pod 就绪，虚线标出了必需的四个。
claims:
  - says: four remain
    steps: [press: delete, finish, expect: { fewestReady: 4, ready: 5 }]
  - says: only three are left
    steps: [press: delete, wait: 2s, press: delete, finish, expect: { fewestReady: 3 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 5
  selector:
    matchLabels: { app: web }
  template:
    metadata:
      labels: { app: web }
    spec:
      containers:
        - name: web
          image: nginx:1.27
          readinessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: 5, periodSeconds: 5 }
