apiVersion: kubefold/v1
kind: Figure
title: { en: "Who answers a system call?", zh-cn: "谁来应答系统调用？" }
file: shop.yaml
cluster:
  nodes: 1
  setup:
    - >-
      printf "\n[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runsc]\n  runtime_type = 'io.containerd.runsc.v1'\n" |
      ssh node-1 'cat >> /etc/containerd/config.toml; systemctl restart containerd'
warmUp: 15s
clients:
  - { name: recommender, label: "recommender: uname -r", command: kubectl exec recommender -- uname -r, show: response }
  - { name: web, label: "web: uname -r", command: kubectl exec web -- uname -r, show: response }
settings:
  - name: runtime
    label: { en: "Runtime", zh-cn: "运行时" }
    object: Pod/recommender
    field: spec.runtimeClassName
    restart: true
    options: [{ label: runc }, { label: gVisor, value: sandbox }]
show:
  picture:
    name: pipeline
    pipeline:
      gates:
        - { label: gVisor, shape: program, note: { en: A kernel for one sandboxed Pod, zh-cn: 沙箱中的 Pod 独占的内核 } }
        - { label: { en: The node's kernel, zh-cn: 节点的内核 }, note: { en: All Pods share it, zh-cn: 所有 Pod 共用 }, shape: node }
      requests:
        - label: Pod recommender
          shape: pod
          note: { en: "system call `uname`", zh-cn: "系统调用 `uname`" }
          at:
            - - { when: { recommender.response: "*gvisor" }, is: end, text: { en: Answers the call, zh-cn: 应答这次调用 } }
              - { is: skip, text: { en: runc has no sandbox, zh-cn: runc 没有沙箱 } }
            - { is: end, text: { en: Answers the call, zh-cn: 应答这次调用 } }
          result: "`{recommender.response}`"
        - label: Pod web
          shape: pod
          note: { en: "system call `uname`", zh-cn: "系统调用 `uname`" }
          at:
            - - { when: { web.response: "*gvisor" }, is: end, text: { en: Answers the call, zh-cn: 应答这次调用 } }
              - { is: skip, text: { en: runc has no sandbox, zh-cn: runc 没有沙箱 } }
            - { is: end, text: { en: Answers the call, zh-cn: 应答这次调用 } }
          result: "`{web.response}`"
narration:
  - when: { runtime: runc }
    text: { en: "Both Pods talk directly to the same kernel.", zh-cn: "两个 Pod 直接与同一个内核打交道。" }
  - text: { en: "gVisor answers the recommender, and the web server is unchanged.", zh-cn: "推荐程序由 gVisor 应答，Web 服务器一切照旧。" }
claims:
  - says: Both Pods talk directly to the same kernel
    steps: [wait: 1s, expect: { recommender.response: "*amd64", web.response: "*amd64", picture.passed: 1/1 }]
  - says: the recommender gets a different answer
    steps: [choose: { runtime: gVisor }, wait: 1s, expect: { recommender.response: "*gvisor", web.response: "*amd64", picture.passed: 0/1 }]
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata:
  name: sandbox
handler: runsc
---
apiVersion: v1
kind: Pod
metadata: { name: recommender, labels: { app: recommender } }
spec:
  containers: [{ name: main, image: "busybox:1.36", command: [sleep, 1d] }]
---
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec:
  containers: [{ name: main, image: "nginx:1.27" }]
