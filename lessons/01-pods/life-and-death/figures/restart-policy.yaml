apiVersion: kubefold/v1
kind: Figure
title: { en: When the process exits, zh-cn: 进程退出之后 }
duration: 6s
clients: [{ service: web }]
settings:
  - name: policy
    label: { en: Restart policy, zh-cn: 重启策略 }
    object: Pod/web
    field: spec.restartPolicy
    options: [Never, OnFailure, Always]
    restart: true
    press: crash
buttons:
  - name: crash
    label: { en: Crash the server, zh-cn: 让服务器崩溃 }
    steps: [crash: web]
    restart: true
  - name: quit
    label: { en: Stop it cleanly, zh-cn: 让它正常退出 }
    steps: [kubectl exec web -- nginx -s quit]
    restart: true
readings:
  exitCode: { name: web, path: "status.containerStatuses[0].state.terminated.exitCode" }
  lastExitCode: { name: web, path: "status.containerStatuses[0].lastState.terminated.exitCode" }
show:
  timeline: false
  code: false
  actors: [kubelet]
  pods: [ip, restarts]
narration:
  - when: { after: start }
    text:
      en: The shop runs for as long as its main process does.
      zh-cn: 只要主进程还在运行，茶店就能访问。
  - when: { after: crash, policy: Never }
    text:
      en: The process is killed, and nothing starts it again.
      zh-cn: 进程被强制终止，之后不会再被启动。
  - when: { after: crash }
    text:
      en: The process is killed. The kubelet starts a new container in the same Pod.
      zh-cn: 进程被强制终止。kubelet 在同一个 Pod 中启动新容器。
  - when: { policy: Always }
    text:
      en: Exit code 0 means success, but `Always` restarts the container anyway.
      zh-cn: 退出码 0 表示成功，但 `Always` 仍会重启容器。
  - text:
      en: Exit code 0 means success, so the Pod counts as completed and stays stopped.
      zh-cn: 退出码 0 表示成功，因此 Pod 被视为已完成，不再运行。
claims:
  - says: nothing starts it again
    steps: [press: crash, finish, expect: { exitCode: 137, restarts: 0, client.failing: 1 }]
  - says: starts a new container in the same Pod
    steps: [choose: { policy: OnFailure }, finish, expect: { restarts: 1, ready: 1, recovery: "<4", lastExitCode: 137 }]
  - says: counts as completed and stays stopped
    steps: [choose: { policy: OnFailure }, press: quit, finish, expect: { exitCode: 0, statuses: Completed }]
  - says: restarts the container anyway
    steps: [choose: { policy: Always }, press: quit, finish, expect: { restarts: 1, ready: 1, lastExitCode: 0 }]
---
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec:
  containers:
    - name: web
      image: nginx:1.27
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
