apiVersion: kubefold/v1
kind: Figure
title: { en: Letting the shop back in, zh-cn: 重新放行茶店 }
file: shop.yaml
cluster:
  addOns: [kube-network-policies]
  images: [{ match: "example.com/db:*", listens: [3306, 9104] }]
clients:
  - { name: web, label: web → 3306, from: web, pod: app=db, port: 3306, show: response }
  - { name: metrics, label: web → 9104, from: web, pod: app=db, port: 9104, show: response }
  - { name: blog, label: blog → 3306, from: blog, pod: app=db, port: 3306, show: response }
settings:
  - name: rule
    label: { en: Allow, zh-cn: 放行 }
    object: NetworkPolicy/db
    field: spec.ingress
    options:
      - label: { en: Nothing, zh-cn: 无 }
      - label: web
        value: [{ from: [podSelector: { matchLabels: { app: web } }] }]
      - label: { en: web on 3306, zh-cn: web，仅限 3306 }
        value: [{ from: [podSelector: { matchLabels: { app: web } }], ports: [port: 3306] }]
readings:
  peer: { resource: networkpolicies.networking.k8s.io, path: "spec.ingress[0].from[0].podSelector.matchLabels.app" }
  port: { resource: networkpolicies.networking.k8s.io, path: "spec.ingress[0].ports[0].port" }
show:
  code: false
  picture:
    name: pipeline
    pipeline:
      gates:
        - label: { en: "Who may connect?", zh-cn: 谁可以连接？ }
          within: NetworkPolicy db
          withinShape: record
          note: [{ when: { peer: "*" }, text: "`from: app={peer}`" }, { en: There is no rule, zh-cn: 没有规则 }]
        - label: { en: "To which port?", zh-cn: 连接哪个端口？ }
          within: NetworkPolicy db
          note: [{ when: { port: "*" }, text: "`port: {port}`" }, { when: { peer: "*" }, text: { en: Any port, zh-cn: 任意端口 } }, { en: There is no rule, zh-cn: 没有规则 }]
        - { label: Pod db, shape: pod, note: "3306, 9104" }
      requests:
        - label: web → 3306
          note: "`app=web`"
          at:
            - [{ when: { peer: web }, text: { en: Matches, zh-cn: 匹配 } }, { is: stop, text: { en: Dropped, zh-cn: 被丢弃 } }]
            - { when: { web.failing: 1 }, is: stop, text: { en: Dropped, zh-cn: 被丢弃 } }
            - []
          result:
            - { when: { web.failing: 1 }, is: bad, text: { en: "Timeout: the shop is down", zh-cn: 超时，茶店故障 } }
            - { is: good, text: { en: Connected, zh-cn: 已连接 } }
        - label: web → 9104
          note: "`app=web`"
          at:
            - [{ when: { peer: web }, text: { en: Matches, zh-cn: 匹配 } }, { is: stop, text: { en: Dropped, zh-cn: 被丢弃 } }]
            - { when: { metrics.failing: 1 }, is: stop, text: { en: Dropped, zh-cn: 被丢弃 } }
            - []
          result:
            - { when: { metrics.failing: 1 }, is: good, text: { en: "Timeout, as intended", zh-cn: 超时，符合预期 } }
            - { is: bad, text: { en: Connected without need, zh-cn: 连通了，但并不需要 } }
        - label: blog → 3306
          note: "`app=blog`"
          at:
            - [{ when: { peer: blog }, text: { en: Matches, zh-cn: 匹配 } }, { is: stop, text: { en: Dropped, zh-cn: 被丢弃 } }]
            - { when: { blog.failing: 1 }, is: stop, text: { en: Dropped, zh-cn: 被丢弃 } }
            - []
          result:
            - { when: { blog.failing: 1 }, is: good, text: { en: "Timeout, as intended", zh-cn: 超时，符合预期 } }
            - { is: bad, text: { en: Wrongly connected, zh-cn: 被误放行 } }
narration:
  - when: { rule: Nothing }
    text:
      en: The policy has no rule, so every connection times out.
      zh-cn: 策略中没有规则，所有连接都会超时。
  - when: { rule: web }
    text:
      en: Pods with the label `app=web` may connect, on any port.
      zh-cn: 带有 `app=web` 标签的 Pod 可以连接任意端口。
  - text:
      en: Only the connection that the shop needs is left.
      zh-cn: 只剩下茶店需要的那个连接。
claims:
  - says: every connection times out
    steps: [wait: 1s, expect: { served: 0, web.response: timeout, picture.passed: 0/0/0 }]
  - says: may connect, on any port
    steps: [choose: { rule: web }, wait: 1s, expect: { web.failed: 0, metrics.failed: 0, blog.served: 0, picture.passed: 3/3/0 }]
  - says: Only the connection that the shop needs is left
    steps: [choose: { rule: web on 3306 }, wait: 1s, expect: { web.failed: 0, metrics.served: 0, blog.served: 0, picture.passed: 3/1/0 }]
---
apiVersion: v1
kind: Pod
metadata: { name: db, labels: { app: db } }
spec:
  containers: [{ name: app, image: "example.com/db:1" }]
---
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec:
  containers: [{ name: app, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Pod
metadata: { name: blog, labels: { app: blog } }
spec:
  containers: [{ name: app, image: "nginx:1.27" }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: db }
spec:
  podSelector: { matchLabels: { app: db } }
  policyTypes: [Ingress]
