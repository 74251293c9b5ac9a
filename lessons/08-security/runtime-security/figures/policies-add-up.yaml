apiVersion: kubefold/v1
kind: Figure
title: { en: "Two policies, one Pod", zh-cn: "两条策略，一个 Pod" }
file: shop.yaml
cluster: { nodes: 1, addOns: [kube-network-policies] }
clients:
  - { name: intruder, label: suspect → web, from: suspect, pod: app=web, show: response }
settings:
  - name: empty
    label: { en: "The empty policy", zh-cn: "空策略" }
    object: NetworkPolicy/quarantine
    options:
      - { label: { en: "Exists", zh-cn: "存在" }, value: true }
      - { label: { en: "Is deleted", zh-cn: "已删除" } }
  - name: shop
    label: { en: "inside-cluster selects", zh-cn: "inside-cluster 选中" }
    object: NetworkPolicy/inside-cluster
    field: spec.podSelector.matchExpressions
    options:
      - { label: { en: "All Pods", zh-cn: "所有 Pod" } }
      - { label: { en: "The others", zh-cn: "其他 Pod" }, value: [{ key: quarantine, operator: NotIn, values: ["yes"] }] }
readings:
  quarantines: { resource: networkpolicies.networking.k8s.io, name: quarantine }
show:
  picture:
    name: pipeline
    pipeline:
      gates:
        - label: { en: "Which policies select the Pod?", zh-cn: 哪些策略选中了这个 Pod？ }
          within: { en: NetworkPolicies add up, zh-cn: NetworkPolicy 是叠加的 }
        - label: { en: "Does any of them allow it?", zh-cn: 其中有策略允许吗？ }
          within: { en: NetworkPolicies add up, zh-cn: NetworkPolicy 是叠加的 }
        - { label: Pod web, shape: pod }
      requests:
        - label: Pod suspect
          shape: pod
          note: "`quarantine=yes`"
          at:
            - - { when: { shop: All Pods, quarantines: 1 }, text: "`quarantine`\n`inside-cluster`" }
              - { when: { shop: All Pods }, text: "`inside-cluster`" }
              - { when: { quarantines: 1 }, text: "`quarantine`" }
              - { en: None, zh-cn: 没有 }
            - - { when: { intruder.failing: 1 }, is: stop, text: { en: "`quarantine` allows nothing", zh-cn: "`quarantine` 什么都不允许" } }
              - { when: { shop: All Pods }, text: { en: "`inside-cluster` does, and one is enough", zh-cn: "`inside-cluster` 允许，有一条就够了" } }
              - { is: skip, text: { en: The Pod is not restricted, zh-cn: 这个 Pod 不受限制 } }
            - []
          result:
            - { when: { intruder.failing: 1 }, is: good, text: { en: "Timeout, as intended", zh-cn: 超时，符合预期 } }
            - { is: bad, text: { en: The intruder connects, zh-cn: 入侵者连上了 } }
narration:
  - when: { shop: All Pods }
    text: { en: "`inside-cluster` allows the connection, and no other policy can take that back.", zh-cn: "`inside-cluster` 允许这个连接，别的策略收不回这项许可。" }
  - when: { empty: Is deleted }
    text: { en: "No policy selects the Pod, so it may connect anywhere.", zh-cn: "没有策略选中这个 Pod，它想连哪里都可以。" }
  - text: { en: "Only the empty policy selects the Pod, so its connections time out.", zh-cn: "只有空策略选中这个 Pod，它的连接都会超时。" }
claims:
  - says: the empty policy makes no difference
    steps: [wait: 1s, expect: { failed: 0 }, choose: { empty: Is deleted }, wait: 1s, expect: { failed: 0, served: ">0", picture.passed: 3 }]
  - says: the Pod is not restricted at all
    steps: [choose: { empty: Is deleted, shop: The others }, wait: 1s, expect: { failed: 0, served: ">0", picture.passed: 3 }]
  - says: its connections time out
    steps: [choose: { shop: The others }, wait: 1s, expect: { intruder.response: timeout, picture.passed: 1 }]
---
apiVersion: v1
kind: Pod
metadata: { name: suspect, labels: { quarantine: "yes" } }
spec:
  containers: [{ name: main, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec:
  containers: [{ name: main, image: "nginx:1.27" }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: inside-cluster }
spec:
  podSelector: {}
  policyTypes: [Egress]
  egress:
    - to: [{ namespaceSelector: {} }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quarantine
spec:
  podSelector:
    matchLabels: { quarantine: "yes" }
  policyTypes: [Ingress, Egress]
