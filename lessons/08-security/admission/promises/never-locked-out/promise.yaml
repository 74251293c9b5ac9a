apiVersion: kubefold/v1
kind: Promise
mode: read
title:
  en: The shop is never locked out
  zh-cn: 茶店绝不会被锁在门外
chart:
  label: { en: The shop, zh-cn: 茶店 }
  good: { en: open, zh-cn: 正常 }
  bad: { en: closed, zh-cn: 无响应 }
also:
  - en: The shop's new Pods still need the verifier's approval
    zh-cn: 茶店的新 Pod 仍然需要 verifier 批准
  - en: The webhook asks the verifier, at its path `/validate`
    zh-cn: Webhook 询问的是 verifier 的 `/validate` 路径
  - en: The shop pays for no further workload
    zh-cn: 茶店不为额外的工作负载付费
fixed: [shop.yaml]
attackHint:
  en: Every new Pod needs the approval of the verifier. Take the verifier away first, and then make the shop need a new Pod.
  zh-cn: 每个新 Pod 都需要 verifier 批准。先让 verifier 消失，再让茶店需要一个新 Pod。
hints:
  - en: Who has to approve the verifier's own replacement?
    zh-cn: verifier 自己的替代 Pod 要由谁来批准？
  - en: "Exempt the verifier's namespace: add `security` to the `values` of the `namespaceSelector`."
    zh-cn: 豁免 verifier 所在的命名空间：把 `security` 加到 `namespaceSelector` 的 `values` 中。
