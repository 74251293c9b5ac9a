apiVersion: kubefold/v1
kind: Figure
title: { en: "Running, but stuck", zh-cn: 仍在运行，却无法工作 }
warmUp: 10s
duration: 26s
speed: 3
clients: [{ service: web, path: / }]
settings:
  - name: probe
    label: { en: Liveness probe, zh-cn: 存活探针 }
    object: Pod/web
    field: spec.containers[0].livenessProbe
    options:
      - label: { en: None, zh-cn: 无 }
      - label: { en: Every 5 seconds, zh-cn: 每 5 秒一次 }
        value: { httpGet: { port: 80 }, periodSeconds: 5, failureThreshold: 3 }
    restart: true
    press: break
buttons:
  - name: break
    label: { en: Break the server, zh-cn: 破坏服务器 }
    steps: [kubectl exec web -- rm /usr/share/nginx/html/index.html]
    restart: true
counters:
  - { measure: failed, label: { en: failed requests, zh-cn: 个请求失败 }, badIf: ">0" }
show:
  timeline: false
  code: false
  actors: [{ name: kubelet, acts: [probe, probe-fail, sigterm, restart] }]
  pods: [restarts]
narration:
  - when: { after: start }
    text:
      en: The server is healthy, and passes its readiness probe.
      zh-cn: 服务器运行正常，能通过就绪探针的检查。
  - when: { restarts: ">0" }
    text:
      en: After three failed checks, the kubelet restarted the container. The new one has its home page again.
      zh-cn: 连续三次检查失败后，kubelet 重启了容器。新容器中的首页恢复了。
  - when: { probe: None }
    text:
      en: The readiness probe takes the Pod out of the Service. The process still runs, so nothing restarts it.
      zh-cn: 就绪探针会让 Pod 退出 Service。但进程仍在运行，所以不会被重启。
  - text:
      en: The server answers only with errors. The kubelet counts the failed liveness checks.
      zh-cn: 服务器只会返回错误。kubelet 正在累计存活探针的失败次数。
claims:
  - says: nothing restarts it
    steps: [press: break, finish, expect: { restarts: 0, endpoints: 0, statuses: Running }]
  - says: the shop is back in about 15 seconds
    steps:
      - choose: { probe: Every 5 seconds }
      - finish
      - expect: { restarts: 1, ready: 1, recovery: 11..18 }
      - acts: ["liveness fails, 1 of 3", "liveness fails, 2 of 3", "liveness fails, 3 of 3", "liveness failed: restarts web"]
---
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec:
  containers:
    - name: web
      image: nginx:1.27
      readinessProbe: { httpGet: { port: 80 }, periodSeconds: 1 }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
