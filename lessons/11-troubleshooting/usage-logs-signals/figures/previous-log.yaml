apiVersion: kubefold/v1
kind: Figure
title: { en: What is left of the log?, zh-cn: 日志还剩下什么？ }
file: worker.yaml
cluster: { nodes: 1 }
warmUp: 5s
duration: 3s
settings:
  - name: story
    label: { en: The worker, zh-cn: worker }
    restart: true
    press: read
    options:
      - label: { en: Runs, zh-cn: 正常运行 }
      - label: { en: Crashes once, zh-cn: 崩溃一次 }
        steps: [kubectl exec deploy/worker -- touch /data/crash, sleep 8]
      - label: { en: Crashes twice, zh-cn: 崩溃两次 }
        steps: [kubectl exec deploy/worker -- touch /data/crash, sleep 8, kubectl exec deploy/worker -- touch /data/crash, sleep 25]
      - label: { en: Crashes and is replaced, zh-cn: 崩溃后被替换 }
        steps:
          - kubectl exec deploy/worker -- touch /data/crash
          - sleep 8
          - ssh node-1 ls /var/log/pods | grep worker > old-logs
          - kubectl delete pod -l app=worker
          - sleep 5
buttons:
  - { name: read, label: { en: Read the previous log, zh-cn: 读取上一份日志 }, steps: [kubectl logs deploy/worker --previous] }
show:
  only: app=worker
  output: 2
  picture:
    name: store
    live: false
    store:
      values:
        pod: kubectl get pods -o name | sed 's/.*-/worker-…/'
        current: kubectl logs deploy/worker
        previous: kubectl logs deploy/worker --previous
        oldLogs: test -s old-logs && ssh node-1 "test -d /var/log/pods/$(cat old-logs) && echo kept || echo deleted"
      label: { en: "The node's log files for the Pod `{pod}`. Each restart moves them down one row.", zh-cn: "节点上 Pod `{pod}` 的日志文件。每重启一次，它们就下移一行。" }
      heading: { en: "Restarts: {restarts}", zh-cn: "已重启 {restarts} 次" }
      keys:
        - { label: { en: The running container, zh-cn: 正在运行的容器 }, value: { is: good, text: "`{current}`" } }
        - { label: { en: The last one that ended, zh-cn: 最近结束的容器 }, value: { when: { previous: this* }, is: good, text: "`{previous}`" } }
        - label: { en: Anything older is not kept, zh-cn: 更早的不再保留 }
          value:
            - { when: { restarts: ">1" }, is: bad, text: { en: Run 1 is out of reach, zh-cn: 第 1 次运行的日志读不到了 } }
            - { when: { oldLogs: deleted }, is: bad, text: { en: The old Pod's logs were deleted, zh-cn: 旧 Pod 的日志已被删除 } }
      readers:
        - { label: "`kubectl logs`", shape: user, asks: { en: the running container, zh-cn: 正在运行的容器 }, gets: "`{current}`" }
        - label: "`kubectl logs --previous`"
          shape: user
          asks: { en: the last one that ended, zh-cn: 最近结束的容器 }
          gets: [{ when: { previous: this* }, text: "`{previous}`" }, { is: bad, text: { en: not found, zh-cn: 找不到 } }]
narration:
  - when: { output: "*run 1*" }
    text: { en: The kubelet has kept the container of run 1., zh-cn: kubelet 保留着第 1 次运行的容器。 }
  - when: { output: "*run 2*" }
    text: { en: Run 2 has taken the place of run 1., zh-cn: 第 2 次运行顶替了第 1 次。 }
  - when: { story: Crashes and is replaced, output: "*not found*" }
    text: { en: The logs were deleted with the old Pod., zh-cn: 日志随旧 Pod 一起被删除了。 }
  - text: { en: "This is run 1, so there is no previous log yet.", zh-cn: 这是第 1 次运行，还没有上一份日志。 }
claims:
  - says: there is no previous log yet
    steps: [press: read, finish, expect: { restarts: 0, output: "*not found*" }]
  - says: The kubelet has kept the container of run 1
    steps: [choose: { story: Crashes once }, finish, expect: { output: "*run 1*", restarts: 1 }]
  - says: After two it shows run 2
    steps: [choose: { story: Crashes twice }, finish, expect: { output: "*run 2*", restarts: 2 }]
  - says: the new one has no past at all
    steps: [choose: { story: Crashes and is replaced }, finish, expect: { output: "*not found*" }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: worker }
spec:
  replicas: 1
  selector: { matchLabels: { app: worker } }
  template:
    metadata: { labels: { app: worker } }
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{ name: data, emptyDir: {} }]
      containers:
        - name: worker
          image: busybox:1.36
          volumeMounts: [{ name: data, mountPath: /data }]
          command: [sh, -c]
          args:
            - |
              echo started >> /data/runs
              echo "this is run $(wc -l < /data/runs)"
              until [ -f /data/crash ]; do sleep 1; done
              rm /data/crash
              exit 1
