# A figure may combine its drawings, although those of the course have only one.
apiVersion: kubefold/v1
kind: Figure
title: Several drawings
duration: 10s
clients: [{ pod: app=web }]
settings:
  - { name: policy, label: Restart policy, object: Pod/web, field: spec.restartPolicy, options: [Always, Never], restart: true }
buttons:
  - { name: crash, label: Crash the container, steps: [crash: web] }
show:
  steps:
    - { label: Serve, when: { ready: 1, restarts: 0 } }
    - { label: Gap, when: { ready: 0 }, only: { policy: Always }, gap: true }
    - { label: Stay down, when: { ready: 0 }, only: { policy: Never } }
    - { label: Serve again, when: { ready: 1, restarts: ">0" }, only: { policy: Always } }
  picture:
    name: sequence
    board: true
    sequence:
      actors: [{ name: kubelet, label: kubelet }, { name: pod, label: Server }]
      messages: [{ from: kubelet, to: pod, text: Restarts it, on: started }]
---
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec:
  containers: [{ name: web, image: "nginx:1.27" }]
