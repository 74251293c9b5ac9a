apiVersion: kubefold/v1
kind: Promise
mode: read
title:
  en: A sold-out tea is no longer advertised
  zh-cn: 卖完的茶不再做广告
chart:
  label: { en: Pods that advertise matcha, zh-cn: 为 matcha 做广告的 Pod 数 }
also:
  - en: "One site remains, whose `nginx` Pod has the label `site: sencha`"
    zh-cn: "只留下一个网站，它的 `nginx` Pod 带有标签 `site: sencha`"
  - en: Each Website gets its Pod
    zh-cn: 每个 Website 都会得到自己的 Pod
  - en: The operator does not delete the Pod of a tea that is still on sale
    zh-cn: Operator 不会删除仍在销售的茶的 Pod
fixed: [websites.yaml]
attackHint:
  en: The variable `known` is lost in a crash. When is it the only record that `matcha` ever existed?
  zh-cn: 崩溃会让变量 `known` 丢失。什么时候只剩它还记得 `matcha` 存在过？
hints:
  - en: Where could the operator record whose Pod this is, so that the record outlives the operator?
    zh-cn: Operator 可以把“这个 Pod 属于谁”记在哪里，才不会随自己一起消失？
  - en: "Add `ownerReferences: [{apiVersion, kind, name: .metadata.name, uid: .metadata.uid}],` to the Pod's `metadata`. The clean-up can then go."
    zh-cn: "在 Pod 的 `metadata` 中加上 `ownerReferences: [{apiVersion, kind, name: .metadata.name, uid: .metadata.uid}],`，然后就可以删掉清理代码了。"
