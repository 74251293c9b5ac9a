apiVersion: kubefold/v1
kind: Figure
title: { en: One dash, zh-cn: 一个短横线 }
file: shop.yaml
cluster:
  addOns: [kube-network-policies]
  images: [{ match: "example.com/db:*", listens: [3306, 9104] }]
  setup: [kubectl create namespace ops, kubectl label namespace ops team=ops]
clients:
  - { name: wanted, label: ops/stats, from: ops/stats, pod: app=db, port: 9104, show: response }
  - { name: wiki, label: ops/wiki, from: ops/wiki, pod: app=db, port: 9104, show: response }
  - { name: local, label: default/stats, from: stats, pod: app=db, port: 9104, show: response }
settings:
  - name: peers
    label: { en: Selectors in `from`, zh-cn: "`from` 中的选择算符" }
    object: NetworkPolicy/db
    field: spec.ingress[0].from
    options:
      - label: { en: Pod only, zh-cn: 仅 Pod }
        value:
          - podSelector: { matchLabels: { app: stats } }
      - label: { en: Two items, zh-cn: 两个列表项 }
        value:
          - podSelector: { matchLabels: { app: stats } }
          - namespaceSelector: { matchLabels: { team: ops } }
      - label: { en: One item, zh-cn: 一个列表项 }
        value:
          - podSelector: { matchLabels: { app: stats } }
            namespaceSelector: { matchLabels: { team: ops } }
show:
  picture:
    name: pipeline
    pipeline:
      gates:
        - { label: "`podSelector`", note: "`app=stats`", only: { peers: [Pod only, One item] }, within: { en: "One item of the NetworkPolicy: both must match", zh-cn: 策略中的一个列表项：两个条件都要满足 } }
        - label: { en: AND the namespace, zh-cn: 并且命名空间 }
          only: { peers: [Pod only, One item] }
          within: { en: "One item of the NetworkPolicy: both must match", zh-cn: 策略中的一个列表项：两个条件都要满足 }
          note: [{ when: { peers: One item }, text: { en: "has `team=ops`", zh-cn: "带有 `team=ops`" } }, { en: "is the policy's own, `default`", zh-cn: "是策略所在的 `default`" }]
        - label: { en: "1. `app=stats` in `default`\nOR\n2. any Pod in `team=ops`", zh-cn: "1. `default` 中的 `app=stats`\n或者\n2. `team=ops` 中的任意 Pod" }
          only: { peers: Two items }
          within: { en: "Two items: one match is enough", zh-cn: 两个列表项：满足一个即可 }
        - { label: Pod db, shape: pod }
      requests:
        - label: ops/stats
          shape: pod
          note: { en: should get in, zh-cn: 应当放行 }
          at:
            - "`app=stats`"
            - [{ when: { wanted.failing: 1 }, is: stop, text: "`ops`" }, "`ops`"]
            - [{ when: { wanted.failing: 1 }, is: stop }, { en: Item 2, zh-cn: 第 2 项 }]
            - []
          result:
            - { when: { wanted.failing: 1 }, is: bad, text: { en: Wrongly blocked, zh-cn: 被误拦截 } }
            - { is: good, text: { en: Connected, zh-cn: 已连接 } }
        - label: ops/wiki
          shape: pod
          note: { en: should not, zh-cn: 不应放行 }
          at:
            - { when: { wiki.failing: 1 }, is: stop, text: "`app=wiki`" }
            - "`ops`"
            - [{ when: { wiki.failing: 1 }, is: stop }, { en: Item 2, zh-cn: 第 2 项 }]
            - []
          result:
            - { when: { wiki.failing: 1 }, is: good, text: { en: Blocked, zh-cn: 已拦截 } }
            - { is: bad, text: { en: Wrongly connected, zh-cn: 被误放行 } }
        - label: default/stats
          shape: pod
          note: { en: should not, zh-cn: 不应放行 }
          at:
            - "`app=stats`"
            - [{ when: { local.failing: 1 }, is: stop, text: "`default`" }, "`default`"]
            - [{ when: { local.failing: 1 }, is: stop }, { en: Item 1, zh-cn: 第 1 项 }]
            - []
          result:
            - { when: { local.failing: 1 }, is: good, text: { en: Blocked, zh-cn: 已拦截 } }
            - { is: bad, text: { en: Wrongly connected, zh-cn: 被误放行 } }
narration:
  - when: { peers: Pod only }
    text:
      en: "The wrong `stats` gets in: the one in the policy's own namespace."
      zh-cn: 放行的 `stats` 不对：它是策略所在命名空间中的那一个。
  - when: { peers: Two items }
    text:
      en: "All three get in: `stats` in this namespace, OR any Pod in `ops`."
      zh-cn: 三个都被放行：本命名空间中的 `stats`，“或” `ops` 中的任意 Pod。
  - text:
      en: Only one Pod has the label `app=stats` AND is in `ops`.
      zh-cn: 只有一个 Pod 既带有 `app=stats` 标签，又位于 `ops` 中。
claims:
  - says: The wrong stats gets in
    steps: [wait: 1s, expect: { wanted.served: 0, wiki.served: 0, local.failed: 0, picture.passed: 1/0/3 }]
  - says: All three get in
    steps: [choose: { peers: Two items }, wait: 1s, expect: { failed: 0, picture.passed: 2/2/2 }]
  - says: Only one Pod has the label
    steps: [choose: { peers: One item }, wait: 1s, expect: { wanted.failed: 0, wiki.served: 0, local.served: 0, picture.passed: 3/0/1 }]
---
apiVersion: v1
kind: Pod
metadata: { name: db, labels: { app: db } }
spec:
  containers: [{ name: app, image: "example.com/db:1" }]
---
apiVersion: v1
kind: Pod
metadata: { name: stats, namespace: ops, labels: { app: stats } }
spec:
  containers: [{ name: app, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Pod
metadata: { name: wiki, namespace: ops, labels: { app: wiki } }
spec:
  containers: [{ name: app, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Pod
metadata: { name: stats, labels: { app: stats } }
spec:
  containers: [{ name: app, image: "nginx:1.27" }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: db }
spec:
  podSelector: { matchLabels: { app: db } }
  policyTypes: [Ingress]
  ingress: [{ ports: [port: 9104] }]
