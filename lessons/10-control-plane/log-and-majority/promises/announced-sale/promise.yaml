apiVersion: kubefold/v1
kind: Promise
mode: write
title:
  en: Customers get the announced discount
  zh-cn: 顾客一定能拿到已宣布的折扣
chart:
  label: { en: The banner, zh-cn: 促销横幅 }
  good: { en: right, zh-cn: 属实 }
  bad: { en: wrong, zh-cn: 不属实 }
also:
  - en: The sale is announced in the end
    zh-cn: 促销最终会被宣布
  - en: If the API server is up, the discount is saved without delay
    zh-cn: 只要 API 服务器正常，折扣就会立即保存
  - en: The discount is the 20% that the banner says
    zh-cn: 折扣就是横幅上写的 20%
fixed: [prices.yaml, sale.yaml, banner.yaml]
conditionHint:
  en: "`configmaps.exists(c, c.metadata.name == 'sale')` says that the ConfigMap `sale` exists. With `&&` and `!`, say that `banner` exists and `sale` does not."
  zh-cn: "`configmaps.exists(c, c.metadata.name == 'sale')` 表示 ConfigMap `sale` 存在。用 `&&` 和 `!` 写出“`banner` 存在而 `sale` 不存在”。"
attackHint:
  en: A write that etcd has confirmed survives every crash. What about one that is sent while the node `control-plane` is down?
  zh-cn: etcd 确认过的写入经得起任何崩溃。如果写入发出时，节点 `control-plane` 正好断电呢？
hints:
  - en: Was the script ever told that the discount was saved? What does it do after an error?
    zh-cn: 脚本收到过“折扣已保存”的答复吗？出错之后它做了什么？
  - en: "`kubectl apply` is safe to repeat, so repeat each write until it is confirmed: `until kubectl apply -f $sale; do sleep 5; done`."
    zh-cn: "`kubectl apply` 可以放心重复，所以每次写入都重试到确认为止：`until kubectl apply -f $sale; do sleep 5; done`。"
