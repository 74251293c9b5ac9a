apiVersion: kubefold/v1
kind: Figure
title: { en: "One name, two images", zh-cn: "一个名字，两个镜像" }
file: frontend.yaml
cluster:
  nodes: 2
  setup:
    - printf 'FROM busybox:1.36\nCOPY xz-version /\nCMD ["sleep", "1d"]\n' > Dockerfile
    - echo xz 5.4.6 > xz-version; podman build -q -t docker.io/learner/frontend:1.4 . && podman push -q docker.io/learner/frontend:1.4
    - podman push -q docker.io/learner/frontend:1.4 docker.io/learner/frontend:build-17
    - echo "#1|$(podman image inspect docker.io/learner/frontend:1.4 | jq -r '.[0].Digest' | cut -c1-13)…|$(cat xz-version)" >> pushes
warmUp: 10s
prepare:
  - echo xz 5.6.1 > xz-version; podman build -q -t docker.io/learner/frontend:1.4 . && podman push -q docker.io/learner/frontend:1.4
  - echo "#2|$(podman image inspect docker.io/learner/frontend:1.4 | jq -r '.[0].Digest' | cut -c1-13)…|$(cat xz-version)" >> pushes
speed: 2
clients:
  - { name: second, label: { en: "xz on node-2", zh-cn: "node-2 上的 xz" }, command: kubectl exec second -- cat /xz-version, show: response }
buttons:
  - name: tag
    label: { en: "Start it by tag", zh-cn: "按标签启动" }
    restart: true
    steps:
      - kubectl run second --image=docker.io/learner/frontend:1.4 --overrides='{"spec":{"nodeName":"node-2"}}'
  - name: digest
    label: { en: "Start it by digest", zh-cn: "按摘要启动" }
    restart: true
    steps:
      - kubectl run second --image=$(kubectl get pod first -o jsonpath='{.status.containerStatuses[0].imageID}') --overrides='{"spec":{"nodeName":"node-2"}}'
readings:
  requested: { name: second, path: "spec.containers[0].image" }
show:
  code: false
  picture:
    name: store
    store:
      values:
        pushes: cat pushes
        first: kubectl exec first -- cat /xz-version
        checked: cut -d'|' -f2 pushes | head -n 1
      label: { en: "Registry: the tag `frontend:1.4` points to the last push", zh-cn: "镜像仓库：标签 `frontend:1.4` 指向最后一次推送" }
      revisions: pushes
      keys:
        - label: { en: Digest, zh-cn: 摘要 }
        - label: { en: Content, zh-cn: 内容 }
      readers:
        - label: { en: Pod on node-1, zh-cn: node-1 上的 Pod }
          shape: pod
          asks: { en: "pulled `:1.4` before push 2", zh-cn: "在第 2 次推送之前拉取了 `:1.4`" }
          gets: { is: good, text: "{first}" }
        - label: { en: Pod on node-2, zh-cn: node-2 上的 Pod }
          shape: pod
          asks:
            - { when: { requested: "*@sha256:*" }, text: { en: "pulls `@{checked}`", zh-cn: "拉取 `@{checked}`" } }
            - { when: { requested: "*" }, text: { en: "pulls `:1.4` after push 2", zh-cn: "在第 2 次推送之后拉取 `:1.4`" } }
            - { en: "by tag or by digest?", zh-cn: 按标签还是按摘要？ }
          gets:
            - { when: { second.failing: 1 }, text: { en: not started yet, zh-cn: 尚未启动 } }
            - { when: { second.response: xz 5.4.6 }, is: good, text: "{second.response}" }
            - { is: bad, text: "{second.response}" }
narration:
  - when: { after: tag }
    text: { en: "node-2 asks what the tag means now, and gets the thief's image.", zh-cn: "node-2 询问标签现在指向什么，得到了小偷的镜像。" }
  - when: { after: digest }
    text: { en: "node-2 asks for the content that node-1 has, and gets the same image.", zh-cn: "node-2 点名要 node-1 上的那份内容，得到了同一个镜像。" }
  - text: { en: "node-1 pulled the image before the tag was moved. node-2 has no Pod yet.", zh-cn: "node-1 在标签被挪动之前就拉取了镜像。node-2 上还没有 Pod。" }
claims:
  - says: two Pods with the same image name run different code
    steps: [expect: { ready: 1 }, press: tag, wait: 8s, expect: { second.response: xz 5.6.1 }]
  - says: both get the version that we checked
    steps: [press: digest, wait: 8s, expect: { second.response: xz 5.4.6 }]
---
apiVersion: v1
kind: Pod
metadata: { name: first, labels: { app: first } }
spec:
  containers: [{ name: main, image: "docker.io/learner/frontend:1.4" }]
  nodeName: node-1
