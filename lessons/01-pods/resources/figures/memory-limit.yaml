apiVersion: kubefold/v1
kind: Figure
title: { en: A memory limit, zh-cn: 内存限制 }
cluster:
  images: [{ match: "example.com/shop:*", memory: 200Mi }]
warmUp: 3s
duration: 40s
speed: 5
clients: [{ service: web }]
settings:
  - name: limit
    label: { en: Memory limit, zh-cn: 内存限制 }
    object: Pod/web
    field: spec.containers[0].resources.limits.memory
    options: [128Mi, 192Mi, 224Mi, 256Mi, 384Mi, 512Mi]
    initial: 512Mi
    slider: true
    restart: true
readings:
  reason: { name: web, path: "status.containerStatuses[0].lastState.terminated.reason" }
show:
  timeline: false
  code: false
  actors: [kubelet]
  pods: [memory, restarts]
narration:
  - when: { limit: [128Mi, 192Mi] }
    text:
      en: The server needs more than its limit, so the kernel kills it each time it starts.
      zh-cn: 服务器需要的内存超过了限制，于是被内核终止，每次重启后都是如此。
  - text:
      en: The server stays below its limit, and runs undisturbed.
      zh-cn: 服务器的用量低于限制，运行不受影响。
claims:
  - says: Down to 224Mi, nothing happens
    steps: [choose: { limit: 224Mi }, finish, expect: { restarts: 0, failed: 0 }]
  - says: At 192Mi, the kernel kills the server
    steps: [choose: { limit: 192Mi }, finish, expect: { reason: OOMKilled, served: 0 }]
  - says: each time it starts
    steps: [choose: { limit: 128Mi }, finish, expect: { reason: OOMKilled, restarts: ">1" }, acts: [ran out of memory, backs off]]
---
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec:
  containers:
    - name: web
      image: example.com/shop:1
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
