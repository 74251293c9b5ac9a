apiVersion: kubefold/v1
kind: Figure
title: { en: "Three designs, one crash", zh-cn: 三种设计，同一次崩溃 }
warmUp: 8s
duration: 14s
speed: 2
settings:
  - name: design
    label: { en: The controller, zh-cn: 控制器 }
    object: Pod/exporter
    field: spec.containers[0].args
    options:
      - label: { en: Job first, zh-cn: 先创建 Job }
        value:
          - |
            echo waiting for a request
            until kubectl get configmaps -l export=pending -o name | grep -q .; do sleep 1; done
            echo found a pending request; sleep 1
            echo creating a Job; sleep 1
            kubectl create job export-$RANDOM --image=busybox:1.37 -- sleep 1d; sleep 2
            echo marking the request
            kubectl label configmap report export=done --overwrite
            sleep 1d
      - label: { en: Mark first, zh-cn: 先标记 }
        value:
          - |
            echo waiting for a request
            until kubectl get configmaps -l export=pending -o name | grep -q .; do sleep 1; done
            echo found a pending request; sleep 1
            echo marking the request; sleep 1
            kubectl label configmap report export=done --overwrite; sleep 2
            echo creating a Job
            kubectl create job export-$RANDOM --image=busybox:1.37 -- sleep 1d
            sleep 1d
      - label: { en: Fixed name, zh-cn: 固定名称 }
        value:
          - |
            echo waiting for a request
            until kubectl get configmaps -l export=pending -o name | grep -q .; do sleep 1; done
            echo found a pending request; sleep 1
            echo creating a Job; sleep 1
            kubectl create job export-report --image=busybox:1.37 -- sleep 1d; sleep 2
            echo marking the request
            kubectl label configmap report export=done --overwrite
            sleep 1d
    restart: true
    press: send
buttons:
  - name: send
    label: { en: Crash between the writes, zh-cn: 在两次写入之间崩溃 }
    steps:
      - kubectl label configmap report export=pending
      - sleep 3.5; ssh node-1 'crictl stop $(crictl ps -q --name exporter)'
    restart: true
readings:
  mark: { resource: configmaps, name: report, path: metadata.labels.export }
  jobs: { resource: jobs.batch }
  marked: { resource: configmaps, labels: { export: done } }
show:
  only: app=exporter
  containers: 1
  code: false
  picture:
    name: store
    store:
      shape: records
      label: { en: "What the API server stores, which survives a crash", zh-cn: API 服务器保存的内容，崩溃后仍然存在 }
      keys:
        - label: { en: Controller, zh-cn: 控制器 }
          outside: true
          value: [{ when: { restarts: 0 }, text: { en: first run, zh-cn: 首次运行 } }, { is: bad, text: { en: "after crash {restarts}", zh-cn: "第 {restarts} 次崩溃后" } }]
        - { label: { en: Request, zh-cn: 请求 }, value: { when: { mark: "*" }, text: "`{mark}`" } }
        - label: { en: Jobs, zh-cn: Job }
          value: [{ when: { jobs: ">1" }, is: bad, text: "{jobs}" }, { when: { jobs: <marked, restarts: ">0" }, is: bad, text: "{jobs}" }, "{jobs}"]
      next: { when: { send: 0 }, text: { en: "The Job and the mark are two writes, and a crash can come between them", zh-cn: 创建 Job 和打标记是两次写入，崩溃可能发生在两者之间 } }
narration:
  - when: { after: start }
    text:
      en: The controller waits for a request.
      zh-cn: 控制器在等待请求。
  - when: { jobs: ">1" }
    text:
      en: After the crash, the request still said `pending`, so the controller did the work again. The request has two Jobs.
      zh-cn: 崩溃之后，请求仍是 `pending`，于是控制器又做了一遍。这个请求有了两个 Job。
  - when: { marked: 1, jobs: 0, restarts: ">0" }
    text:
      en: There is no duplicate, but the request is marked as done and will never get its Job.
      zh-cn: 没有重复，但请求已被标记为已处理，永远得不到它的 Job。
  - when: { design: Fixed name, logs: ["*already exists*", marking*] }
    speed: 0.7
    text:
      en: The controller repeats the first write, and the API server rejects the duplicate.
      zh-cn: 控制器重复了第一次写入，API 服务器拒绝了这个重复的对象。
  - when: { design: Fixed name, marked: 1, jobs: 1 }
    text:
      en: The request has exactly one Job, despite the crash. The second attempt used the same name, so the API server refused it.
      zh-cn: 尽管发生了崩溃，请求仍然恰好有一个 Job。第二次创建用的是同一个名称，所以被 API 服务器拒绝了。
  - when: { restarts: 0 }
    text:
      en: The controller has a request. It will crash right after its first write.
      zh-cn: 控制器收到了请求，它将在第一次写入之后立即崩溃。
  - text:
      en: The controller has started again, and remembers nothing.
      zh-cn: 控制器已重新启动，不记得之前做过什么。
claims:
  - says: The request has two Jobs
    steps: [press: send, finish, expect: { jobs: 2, restarts: 1 }]
  - says: will never get its Job
    steps: [choose: { design: Mark first }, finish, expect: { jobs: 0, marked: 1, restarts: 1 }]
  - says: exactly one Job, despite the crash
    steps: [choose: { design: Fixed name }, finish, expect: { jobs: 1, marked: 1, restarts: 1 }]
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: exporter }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: exporter }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
subjects: [{ kind: ServiceAccount, name: exporter }]
---
apiVersion: v1
kind: ConfigMap
metadata: { name: report }
---
apiVersion: v1
kind: Pod
metadata: { name: exporter, labels: { app: exporter } }
spec:
  serviceAccountName: exporter
  containers:
    - name: exporter
      image: alpine/k8s:1.36.3
      command: [sh, -c]
