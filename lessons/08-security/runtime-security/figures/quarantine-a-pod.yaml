apiVersion: kubefold/v1
kind: Figure
title: { en: A Pod with an intruder, zh-cn: 被入侵的 Pod }
cluster: { nodes: 2 }
warmUp: 10s
prepare:
  - kubectl exec $(kubectl get pods -o jsonpath='{.items[0].metadata.name}') -- sh -c 'echo miner > /tmp/payload'
  - kubectl label pod $(kubectl get pods -o jsonpath='{.items[0].metadata.name}') suspect=yes
duration: 8s
speed: 2
clients: [{ service: web }]
buttons:
  - { name: delete, label: { en: Delete the Pod, zh-cn: 删除 Pod }, steps: [kubectl delete pod -l suspect], restart: true }
  - { name: unlabel, label: { en: Remove its label, zh-cn: 去掉它的标签 }, steps: [kubectl label pod -l suspect app-], restart: true }
readings:
  labelled: { labels: { suspect: "yes", app: web } }
  evidence: { resource: pods, labels: { suspect: "yes" } }
show:
  code: false
  timeline: false
  picture:
    name: pipeline
    pipeline:
      values:
        payload: kubectl exec $(kubectl get pods -l suspect -o name) -- cat /tmp/payload
        clean: kubectl get pods -l 'app=web,!suspect' -o name | wc -l
      gates:
        - { label: ReplicaSet, shape: record, note: { en: keeps two such Pods, zh-cn: 维持两个这样的 Pod }, within: { en: "Both select `app=web`", zh-cn: "两者都选择 `app=web`" } }
        - { label: Service, note: { en: sends them customers, zh-cn: 把顾客交给它们 }, shape: service, within: { en: "Both select `app=web`", zh-cn: "两者都选择 `app=web`" } }
      requests:
        - label: { en: The intruder's Pod, zh-cn: 被入侵的 Pod }
          shape: pod
          note: [{ when: { evidence: 0 }, is: bad, text: { en: deleted with its files, zh-cn: 连同文件一起被删除 } }, { when: { labelled: 1 }, is: bad, text: "`app=web`" }, { is: bad, text: { en: "no label `app`", zh-cn: "没有 `app` 标签" } }]
          at:
            - - { when: { evidence: 0 }, is: unreached, text: { en: Replaced, zh-cn: 已被替换 } }
              - { when: { labelled: 0 }, is: stop, text: { en: Neither selects it, zh-cn: 两者都不再选中它 } }
              - { en: Counted, zh-cn: 计入副本数 }
            - { en: Serves customers, zh-cn: 接待顾客 }
          result: [{ when: { payload: "" }, is: bad, text: { en: The evidence is gone, zh-cn: 证据没了 } }, { en: "Holds the evidence: `{payload}`", zh-cn: "留有证据：`{payload}`" }]
        - label: { en: "Clean Pods: {clean}", zh-cn: "{clean} 个干净的 Pod" }
          shape: pod
          note: "`app=web`"
          at: [{ en: Counted, zh-cn: 计入副本数 }, { en: Serves customers, zh-cn: 接待顾客 }]
narration:
  - when: { after: delete }
    text:
      en: A clean Pod takes over, and the evidence is destroyed. The ReplicaSet only counts labels, so there was no need to delete anything.
      zh-cn: 干净的 Pod 接手了，证据也毁了。ReplicaSet 只按标签计数，所以本来不必删除任何东西。
  - when: { after: unlabel }
    text: { en: "A clean Pod takes over, and the old one stays without customers.", zh-cn: 干净的 Pod 接手了，旧 Pod 还在，但不再接待顾客。 }
  - text: { en: "One Pod has the intruder's file, and still serves customers.", zh-cn: 有个 Pod 里存着入侵者的文件，却还在接待顾客。 }
claims:
  - says: the evidence is destroyed
    steps: [expect: { evidence: 1, endpoints: 2 }, press: delete, finish, expect: { evidence: 0, ready: 2, picture.passed: 0/2 }]
  - says: the old one stays without customers
    steps: [press: unlabel, finish, expect: { evidence: 1, pods: 3, endpoints: 2, failed: 0, picture.passed: 0/2 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers: [{ name: web, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
