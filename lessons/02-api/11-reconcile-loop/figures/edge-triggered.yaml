apiVersion: kubefold/v1
kind: Figure
title: { en: A script that reacts to deletions, zh-cn: 对删除做出反应的脚本 }
file: script.yaml
cluster:
  setup:
    - for n in 1 2 3; do kubectl run web-$n --labels=app=web --image=nginx:1.27; done
duration: 24s
speed: 2
settings:
  - name: script
    label: { en: Script, zh-cn: 脚本 }
    object: Pod/script
    options:
      - { label: { en: Running, zh-cn: 运行 }, value: true }
      - { label: { en: Stopped, zh-cn: 停止 } }
buttons:
  - name: delete
    label: { en: Delete a Pod, zh-cn: 删除一个 Pod }
    steps: [kubectl delete pod $POD]
    onPods: true
readings:
  desired: { resource: configmaps, name: web-pool, path: data.replicas }
  existing: { labels: { app: web } }
counters:
  - { measure: desired, label: { en: desired, zh-cn: 期望数量 } }
  - { measure: pods, label: { en: actual, zh-cn: 实际数量 }, badIf: <desired }
show:
  only: app=web
  code: false
  chart: [{ measure: pods, label: { en: Pods, zh-cn: Pod 数量 }, max: 6, line: desired }]
  picture:
    name: sequence
    board: true
    sequence:
      actors:
        - { name: you, label: { en: You, zh-cn: 你 } }
        - name: api
          label: { en: API server, zh-cn: API 服务器 }
          note: { en: "{pods} of {desired} Pods", zh-cn: "{pods}/{desired} 个 Pod" }
        - name: script
          label: { en: Script, zh-cn: 脚本 }
          note: { en: never counts, zh-cn: 从不计数 }
          downIf: { script: Stopped }
      messages:
        - { from: you, to: api, text: { en: Delete a Pod, zh-cn: 删除一个 Pod }, on: deleted, object: { labels: { app: web } } }
        - from: api
          to: script
          text: { en: "Watch event: `DELETED`", zh-cn: watch 事件：`DELETED` }
          on: removed
          object: { labels: { app: web } }
          only: { script: Running }
        - from: api
          to: api
          text: { en: "No watcher: the event is missed", zh-cn: 没有监视者：事件被错过 }
          on: removed
          object: { labels: { app: web } }
          only: { script: Stopped }
          bad: true
        - from: script
          to: api
          text: { en: Creates one Pod for each event, zh-cn: 每个事件创建一个 Pod }
          on: created
          object: { labels: { app: web } }
        - from: script
          to: script
          text: { en: "No event arrives, so it does nothing", zh-cn: 没有事件，所以什么也不做 }
          when: { script: Running }
          only: { after: script, script: Running, pods: <desired }
          bad: true
narration:
  - when: { script: Stopped }
    text:
      en: The script is stopped. Nothing is watching for deletions.
      zh-cn: 脚本已停止，没有程序在监视删除事件。
  - when: { after: script, existing: <desired }
    text:
      en: The script waits for the next deletion. It will never make up for one that it missed.
      zh-cn: 脚本在等待下一次删除。错过的那些，它再也不会补上。
  - text:
      en: Each time the script sees a Pod disappear, it creates one.
      zh-cn: 脚本每看到一个 Pod 消失，就创建一个。
claims:
  - says: Each time the script sees a Pod disappear, it creates one
    steps: [press: delete, expect: { pods: 2 }, wait: 6s, expect: { ready: 3 }]
  - says: the gap never closes
    steps:
      - choose: { script: Stopped }
      - press: delete
      - wait: 2s
      - choose: { script: Running }
      - finish
      - expect: { pods: 2 }
      - press: delete
      - wait: 6s
      - expect: { ready: 2 }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: web-pool }
data: { replicas: "3" }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: script }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: script }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
subjects: [{ kind: ServiceAccount, name: script }]
---
apiVersion: v1
kind: Pod
metadata: { name: script }
spec:
  serviceAccountName: script
  terminationGracePeriodSeconds: 0
  containers:
    - name: script
      image: alpine/k8s:1.36.3
      command: [sh, -c]
      args:
        - |
          trap exit TERM
          kubectl get pods -l app=web --watch-only --output-watch-events --no-headers |
            while read event name rest; do
              [ $event = DELETED ] && kubectl run web-$RANDOM --labels=app=web --image=nginx:1.27
            done &
          wait
